package dlsms.integration.sheet.workbook;

import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.ReadBudget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;

/**
 * Opens the entries of a ZIP archive in memory, without copying it. The JDK's classes don't fit: {@code ZipFile} needs
 * a file on disk, and {@code ZipInputStream} relies on the entries' local headers, which often lack the sizes.
 */
public final class ZipParts {

    // The signatures, lengths and field offsets of the ZIP format's records.
    private static final int END_SIGNATURE = 0x06054b50;
    private static final int END_RECORD_BYTES = 22;
    private static final int END_DIRECTORY_OFFSET = 16;
    private static final int LOCATOR_BYTES = 20;
    private static final int LOCATOR_ZIP64_END_OFFSET = 8;
    private static final int ZIP64_END_DIRECTORY_OFFSET = 48;
    private static final int ENTRY_SIGNATURE = 0x02014b50;
    private static final int ENTRY_BYTES = 46;
    private static final int ENTRY_METHOD_OFFSET = 10;
    private static final int ENTRY_COMPRESSED_SIZE_OFFSET = 20;
    private static final int ENTRY_SIZE_OFFSET = 24;
    private static final int ENTRY_NAME_LENGTH_OFFSET = 28;
    private static final int ENTRY_EXTRA_LENGTH_OFFSET = 30;
    private static final int ENTRY_COMMENT_LENGTH_OFFSET = 32;
    private static final int ENTRY_LOCAL_HEADER_OFFSET = 42;
    private static final int LOCAL_HEADER_BYTES = 30;
    private static final int LOCAL_NAME_LENGTH_OFFSET = 26;
    private static final int LOCAL_EXTRA_LENGTH_OFFSET = 28;
    private static final int EXTRA_HEADER_BYTES = 4;
    private static final int ZIP64_EXTRA_FIELD_ID = 1;

    /** Marks a field whose value is in a ZIP64 record. */
    private static final long ZIP64_MARKER = 0xFFFF_FFFFL;

    private final byte[] file;
    private final ReadBudget budget;
    private final Map<String, Long> entryOffsets = new TreeMap<>(String.CASE_INSENSITIVE_ORDER); // directory positions

    public ZipParts(byte[] file, ReadBudget budget) throws ZipException {
        this.file = file;
        this.budget = budget;
        long entryOffset = findDirectory();
        while (read32(entryOffset) == ENTRY_SIGNATURE) {
            budget.consume(FileLimit.ZIP_ENTRIES, 1);
            int length = read16(entryOffset + ENTRY_NAME_LENGTH_OFFSET);
            FileLimit.NAME_CHARS.check(length);
            String name =
                    new String(file, checkBounds(entryOffset + ENTRY_BYTES, length), length, StandardCharsets.UTF_8);
            entryOffsets.putIfAbsent(name.replace('\\', '/'), entryOffset);
            entryOffset += ENTRY_BYTES
                    + length
                    + read16(entryOffset + ENTRY_EXTRA_LENGTH_OFFSET)
                    + read16(entryOffset + ENTRY_COMMENT_LENGTH_OFFSET);
        }
    }

    public static boolean isArchive(byte[] file) {
        return file.length > 1 && file[0] == 'P' && file[1] == 'K';
    }

    private long findDirectory() throws ZipException {
        long end = file.length - END_RECORD_BYTES;
        while (read32(end) != END_SIGNATURE) {
            end -= 1; // a comment may follow the record
        }
        long start = read32(end + END_DIRECTORY_OFFSET);
        return start == ZIP64_MARKER
                ? read64(read64(end - LOCATOR_BYTES + LOCATOR_ZIP64_END_OFFSET) + ZIP64_END_DIRECTORY_OFFSET)
                : start;
    }

    public boolean has(String name) {
        return entryOffsets.containsKey(name);
    }

    /** Opens an entry. Its real size counts against the limit, whatever size the archive declares. */
    public InputStream open(String name) throws ZipException {
        if (!has(name)) {
            throw new ZipException("no entry " + name);
        }
        long entryOffset = entryOffsets.get(name);
        long localHeaderOffset = readZip64AwareField(entryOffset, ENTRY_LOCAL_HEADER_OFFSET);
        long size = readZip64AwareField(entryOffset, ENTRY_COMPRESSED_SIZE_OFFSET);
        long start = localHeaderOffset
                + LOCAL_HEADER_BYTES
                + read16(localHeaderOffset + LOCAL_NAME_LENGTH_OFFSET)
                + read16(localHeaderOffset + LOCAL_EXTRA_LENGTH_OFFSET);
        var compressed = new ByteArrayInputStream(file, checkBounds(start, size), (int) size);
        return switch (read16(entryOffset + ENTRY_METHOD_OFFSET)) {
            case ZipEntry.STORED -> {
                budget.consume(FileLimit.UNPACKED_BYTES, size);
                yield compressed;
            }
            case ZipEntry.DEFLATED -> new BudgetedInflaterStream(compressed);
            default -> throw new ZipException("unknown compression of " + name);
        };
    }

    /**
     * Reads a size or offset of a ZIP entry. A value that doesn't fit into 32 bits is read from the entry's ZIP64 extra
     * field.
     */
    private long readZip64AwareField(long entryOffset, int field) throws ZipException {
        if (read32(entryOffset + field) != ZIP64_MARKER) {
            return read32(entryOffset + field);
        }
        int skippedBytes = read32(entryOffset + ENTRY_SIZE_OFFSET) == ZIP64_MARKER ? Long.BYTES : 0;
        skippedBytes +=
                field == ENTRY_LOCAL_HEADER_OFFSET && read32(entryOffset + ENTRY_COMPRESSED_SIZE_OFFSET) == ZIP64_MARKER
                        ? Long.BYTES
                        : 0;
        long extraFieldOffset = entryOffset + ENTRY_BYTES + read16(entryOffset + ENTRY_NAME_LENGTH_OFFSET);
        long end = extraFieldOffset + read16(entryOffset + ENTRY_EXTRA_LENGTH_OFFSET);
        while (extraFieldOffset < end) {
            if (read16(extraFieldOffset) == ZIP64_EXTRA_FIELD_ID) {
                return read64(extraFieldOffset + EXTRA_HEADER_BYTES + skippedBytes);
            }
            extraFieldOffset += EXTRA_HEADER_BYTES + read16(extraFieldOffset + Short.BYTES);
        }
        throw new ZipException("no ZIP64 field");
    }

    private int read16(long position) throws ZipException {
        int at = checkBounds(position, Short.BYTES);
        return Byte.toUnsignedInt(file[at]) | Byte.toUnsignedInt(file[at + 1]) << Byte.SIZE;
    }

    private long read32(long position) throws ZipException {
        return read16(position) | (long) read16(position + Short.BYTES) << Short.SIZE;
    }

    private long read64(long position) throws ZipException {
        return read32(position) | read32(position + Integer.BYTES) << Integer.SIZE;
    }

    private int checkBounds(long position, long length) throws ZipException {
        if (position < 0 || length < 0 || position > file.length - length) {
            throw new ZipException("position outside of the archive");
        }
        return (int) position;
    }

    private final class BudgetedInflaterStream extends InflaterInputStream {

        private long countedBytes;

        BudgetedInflaterStream(InputStream compressed) {
            super(compressed, new Inflater(true));
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int bytesRead = super.read(buffer, offset, length);
            // Count the compressed bytes if there are more of them than unpacked bytes. Empty deflate blocks produce no
            // output, but still take time to read.
            long total = Math.max(inf.getBytesRead(), inf.getBytesWritten());
            budget.consume(FileLimit.UNPACKED_BYTES, total - countedBytes);
            countedBytes = total;
            return bytesRead;
        }

        @Override
        public void close() {
            inf.end();
        }
    }
}
