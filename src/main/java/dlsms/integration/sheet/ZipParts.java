package dlsms.integration.sheet;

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
 * Opens the entries of a ZIP archive in memory, without copying it. The JDK reads a central directory only from a file
 * on disk, and the local headers that it can stream often lack the sizes.
 */
final class ZipParts {

    // The signatures, lengths and field offsets of the ZIP format's records.
    private static final int END_SIGNATURE = 0x06054b50;
    private static final int END_BYTES = 22;
    private static final int END_DIRECTORY_OFFSET = 16;
    private static final int LOCATOR_BYTES = 20;
    private static final int LOCATOR_END64 = 8;
    private static final int END64_DIRECTORY = 48;
    private static final int ENTRY_SIGNATURE = 0x02014b50;
    private static final int ENTRY_BYTES = 46;
    private static final int ENTRY_METHOD = 10;
    private static final int ENTRY_COMPRESSED_SIZE = 20;
    private static final int ENTRY_SIZE = 24;
    private static final int ENTRY_NAME_LENGTH = 28;
    private static final int ENTRY_EXTRA_LENGTH = 30;
    private static final int ENTRY_COMMENT_LENGTH = 32;
    private static final int ENTRY_LOCAL_HEADER = 42;
    private static final int LOCAL_BYTES = 30;
    private static final int LOCAL_NAME_LENGTH = 26;
    private static final int LOCAL_EXTRA_LENGTH = 28;
    private static final int EXTRA_HEADER_BYTES = 4;
    private static final int EXTRA_ZIP64 = 1;

    /** Marks a field whose value is in a ZIP64 record. */
    private static final long ZIP64_MARKER = 0xFFFF_FFFFL;

    private final byte[] file;
    private final ReadBudget budget;
    private final Map<String, Long> entryOffsets = new TreeMap<>(String.CASE_INSENSITIVE_ORDER); // directory positions

    ZipParts(byte[] file, ReadBudget budget) throws ZipException {
        this.file = file;
        this.budget = budget;
        long entry = findDirectory();
        while (read32(entry) == ENTRY_SIGNATURE) {
            budget.consume(FileLimit.ZIP_ENTRIES, 1);
            int length = read16(entry + ENTRY_NAME_LENGTH);
            FileLimit.NAME_CHARS.check(length);
            String name = new String(file, checkBounds(entry + ENTRY_BYTES, length), length, StandardCharsets.UTF_8);
            entryOffsets.putIfAbsent(name.replace('\\', '/'), entry);
            entry += ENTRY_BYTES + length + read16(entry + ENTRY_EXTRA_LENGTH) + read16(entry + ENTRY_COMMENT_LENGTH);
        }
    }

    static boolean isArchive(byte[] file) {
        return file.length > 1 && file[0] == 'P' && file[1] == 'K';
    }

    private long findDirectory() throws ZipException {
        long end = file.length - END_BYTES;
        while (read32(end) != END_SIGNATURE) {
            end -= 1; // a comment may follow the record
        }
        long start = read32(end + END_DIRECTORY_OFFSET);
        return start == ZIP64_MARKER ? read64(read64(end - LOCATOR_BYTES + LOCATOR_END64) + END64_DIRECTORY) : start;
    }

    boolean has(String name) {
        return entryOffsets.containsKey(name);
    }

    /** Opens an entry. Its real size counts against the limit, whatever size the archive declares. */
    InputStream open(String name) throws ZipException {
        if (!has(name)) {
            throw new ZipException("no entry " + name);
        }
        long entry = entryOffsets.get(name);
        long local = readWideField(entry, ENTRY_LOCAL_HEADER);
        long size = readWideField(entry, ENTRY_COMPRESSED_SIZE);
        long start = local + LOCAL_BYTES + read16(local + LOCAL_NAME_LENGTH) + read16(local + LOCAL_EXTRA_LENGTH);
        var compressed = new ByteArrayInputStream(file, checkBounds(start, size), (int) size);
        return switch (read16(entry + ENTRY_METHOD)) {
            case ZipEntry.STORED -> {
                budget.consume(FileLimit.UNPACKED_BYTES, size);
                yield compressed;
            }
            case ZipEntry.DEFLATED -> new BudgetedInflaterStream(compressed);
            default -> throw new ZipException("unknown compression of " + name);
        };
    }

    /** Reads a size or offset that may be stored in the ZIP64 extra field, which holds only oversized values. */
    private long readWideField(long entry, int field) throws ZipException {
        if (read32(entry + field) != ZIP64_MARKER) {
            return read32(entry + field);
        }
        int skipped = read32(entry + ENTRY_SIZE) == ZIP64_MARKER ? Long.BYTES : 0;
        skipped +=
                field == ENTRY_LOCAL_HEADER && read32(entry + ENTRY_COMPRESSED_SIZE) == ZIP64_MARKER ? Long.BYTES : 0;
        long extra = entry + ENTRY_BYTES + read16(entry + ENTRY_NAME_LENGTH);
        long end = extra + read16(entry + ENTRY_EXTRA_LENGTH);
        while (extra < end) {
            if (read16(extra) == EXTRA_ZIP64) {
                return read64(extra + EXTRA_HEADER_BYTES + skipped);
            }
            extra += EXTRA_HEADER_BYTES + read16(extra + Short.BYTES);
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

        private long counted;

        BudgetedInflaterStream(InputStream compressed) {
            super(compressed, new Inflater(true));
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int read = super.read(buffer, offset, length);
            // Empty blocks take time although they produce no bytes.
            long total = Math.max(inf.getBytesRead(), inf.getBytesWritten());
            budget.consume(FileLimit.UNPACKED_BYTES, total - counted);
            counted = total;
            return read;
        }

        @Override
        public void close() {
            inf.end();
        }
    }
}
