package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.port.DiskException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Checks RocksDB's journals (write-ahead log and manifest) before RocksDB reads them. If a record's length extends past
 * the end of the file, RocksDB assumes a torn write and silently ignores the rest of the file. One flipped bit in a
 * length could therefore discard synced entries. This check accepts such a record only if it really looks like a torn
 * write: no valid record follows, and the remaining bytes don't match the record's checksum. See
 * docs/contributing/decisions.md.
 *
 * <p>RocksDB's recovery mode "point in time" drops everything after a bad record, and "absolute consistency" rejects a
 * truncated tail. So we use "tolerate corrupted tail", after this check. A flipped bit in a record's type would even
 * make version 11.8.1 hang.
 */
final class JournalCheck {

    // The block size of the write-ahead log and the manifest. Each record in a block begins with a masked CRC32C over
    // type and payload (4 bytes), the payload's length (2) and the type (1). The end of a block stays unused if it is
    // too short for this header.
    private static final int BLOCK_BYTES = 32_768;
    private static final int HEADER_BYTES = 7;
    private static final int TYPE_OFFSET = 6;
    private static final int TYPE_MIN = 1;
    private static final int TYPE_MAX = 4;

    private final Path file;
    private final ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private long blockOffset;

    private JournalCheck(Path file) {
        this.file = file;
    }

    /** @throws CorruptDataException if a journal in {@code folder} is damaged */
    static void check(Path folder) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> journals = files.filter(JournalCheck::isJournal).sorted().toList();
            for (Path journal : journals) {
                new JournalCheck(journal).check();
            }
        } catch (IOException e) {
            throw new DiskException("data folder " + folder + " can't be read: " + e, e);
        }
    }

    private static boolean isJournal(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(".log") || name.startsWith("MANIFEST-");
    }

    private void check() throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            boolean isFullBlock = true;
            while (isFullBlock) {
                block.clear();
                isFullBlock = readBlock(channel);
                block.flip();
                boolean hasLastRecord = checkBlock(isFullBlock);
                blockOffset += block.limit();
                if (hasLastRecord) {
                    checkNothingFollows(channel);
                    return;
                }
            }
        }
    }

    /** Reads the next block. Returns false if it is shorter than a full block, which only the last one may be. */
    private boolean readBlock(FileChannel channel) throws IOException {
        while (block.hasRemaining()) {
            if (channel.read(block) < 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Checks the records in the current block. Returns true if the journal ends in this block, with zero padding or a
     * torn write. The file itself may be longer.
     */
    private boolean checkBlock(boolean isFullBlock) {
        int offset = 0;
        while (offset + HEADER_BYTES <= block.limit()) {
            int length = Short.toUnsignedInt(block.getShort(offset + 4));
            if (length == 0 && block.get(offset + TYPE_OFFSET) == 0) {
                checkZeroPadding(offset);
                return true;
            }
            if (offset + HEADER_BYTES + length > block.limit()) {
                checkTornWrite(offset, isFullBlock);
                return true;
            }
            if (!isValidRecord(offset, length)) {
                throw corruptionAt(offset, "the checksum does not match");
            }
            offset += HEADER_BYTES + length;
        }
        return false;
    }

    private boolean isValidRecord(int offset, int length) {
        int type = block.get(offset + TYPE_OFFSET);
        return type >= TYPE_MIN && type <= TYPE_MAX && checksum(offset, length) == block.getInt(offset);
    }

    private int checksum(int offset, int length) {
        var crc = new CRC32C();
        crc.update(block.array(), offset + TYPE_OFFSET, 1 + length);
        return maskChecksum(crc);
    }

    private static int maskChecksum(CRC32C crc) {
        int value = (int) crc.getValue();
        return ((value >>> 15) | (value << 17)) + 0xa282ead8;
    }

    private void checkTornWrite(int offset, boolean isFullBlock) {
        if (isFullBlock) {
            throw corruptionAt(offset, "a record leads over the block's end");
        }
        for (int candidateOffset = offset + 1; candidateOffset + HEADER_BYTES <= block.limit(); candidateOffset++) {
            int length = Short.toUnsignedInt(block.getShort(candidateOffset + 4));
            if (candidateOffset + HEADER_BYTES + length <= block.limit() && isValidRecord(candidateOffset, length)) {
                throw corruptionAt(offset, "a record leads over the file's end, but another one follows it");
            }
        }
        var crc = new CRC32C();
        for (int endOffset = offset + TYPE_OFFSET; endOffset < block.limit(); endOffset++) {
            crc.update(block.get(endOffset));
            if (maskChecksum(crc) == block.getInt(offset)) {
                throw corruptionAt(offset, "a record leads over the file's end, but is whole but for its length");
            }
        }
    }

    private void checkZeroPadding(int from) {
        for (int offset = from; offset < block.limit(); offset++) {
            if (block.get(offset) != 0) {
                throw corruptionAt(from, "zeros stand where a record should");
            }
        }
    }

    private void checkNothingFollows(FileChannel channel) throws IOException {
        boolean isFullBlock = true;
        while (isFullBlock) {
            block.clear();
            isFullBlock = readBlock(channel);
            block.flip();
            checkZeroPadding(0);
            blockOffset += block.limit();
        }
    }

    private CorruptDataException corruptionAt(int offset, String detail) {
        return new CorruptDataException(file + " is damaged at byte " + (blockOffset + offset) + ": " + detail);
    }
}
