package dlsms.core.storage;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A chunk of a snapshot, as sent to other nodes and stored in backups: format (1 byte), snapshot (8), number of the
 * chunk (8), parts, CRC32C over everything before it (4). A part has: family (1), length of the key (1), key, length of
 * the whole record (4), offset of this part (4), length of this part (4), bytes. A record that doesn't fit into a chunk
 * is split into several parts.
 *
 * @param parts parts in the order of the records
 */
public record SnapshotChunk(long snapshotId, long number, List<Part> parts) {

    public static final int BYTES_MAX = 256 << 10;

    /** The maximum size of a record. The largest records hold the events of one command, which is limited to 4 MiB. */
    static final int RECORD_BYTES_MAX = 16 << 20;

    private static final byte FORMAT = 1;
    private static final int HEADER_BYTES = 1 + 2 * Long.BYTES;
    private static final int PART_HEADER_BYTES = 1 + 1 + 3 * Integer.BYTES;
    private static final int CHECKSUM_BYTES = Integer.BYTES;

    /** The minimum size of a record part. If the chunk has less room left, the record begins in the next chunk. */
    private static final int PART_BYTES_MIN = 64;

    /**
     * A record, or a piece of one.
     *
     * @param recordLength length of the whole record
     * @param offset offset of these bytes in the record
     */
    public record Part(ColumnFamily family, byte[] key, int recordLength, int offset, byte[] bytes) {

        boolean isFirst() {
            return offset == 0;
        }

        boolean isLast() {
            return offset + bytes.length == recordLength;
        }
    }

    /** Builds one chunk. Not thread-safe. */
    static final class Writer {

        private final ByteBuffer buffer = ByteBuffer.allocate(BYTES_MAX);

        Writer(long snapshot, long number) {
            buffer.put(FORMAT).putLong(snapshot).putLong(number);
        }

        /**
         * Adds as much of the record as fits, starting at offset {@code from}.
         *
         * @return the number of added bytes; 0 if nothing fits
         */
        int add(ColumnFamily family, byte[] key, byte[] record, int from) {
            int availableBytes = buffer.remaining() - CHECKSUM_BYTES - PART_HEADER_BYTES - key.length;
            int remaining = record.length - from;
            if (availableBytes < Math.min(PART_BYTES_MIN, remaining)) {
                return 0;
            }
            int partLength = Math.min(availableBytes, remaining);
            buffer.put(family.wireNumber()).put((byte) key.length).put(key);
            buffer.putInt(record.length).putInt(from).putInt(partLength).put(record, from, partLength);
            return partLength;
        }

        byte[] bytes() {
            byte[] chunk = new byte[buffer.position() + CHECKSUM_BYTES];
            buffer.get(0, chunk, 0, buffer.position());
            ByteBuffer.wrap(chunk).putInt(buffer.position(), checksum(chunk));
            return chunk;
        }
    }

    private static int checksum(byte[] chunk) {
        var crc = new CRC32C();
        crc.update(chunk, 0, chunk.length - CHECKSUM_BYTES);
        return (int) crc.getValue();
    }

    /** @throws IllegalArgumentException if the bytes are not a valid chunk */
    public static SnapshotChunk decode(byte[] chunk) {
        if (chunk.length < HEADER_BYTES + CHECKSUM_BYTES || chunk.length > BYTES_MAX) {
            throw new IllegalArgumentException("a chunk of " + chunk.length + " bytes");
        }
        if (ByteBuffer.wrap(chunk).getInt(chunk.length - CHECKSUM_BYTES) != checksum(chunk)) {
            throw new IllegalArgumentException("a chunk whose checksum does not match");
        }
        ByteBuffer buffer = ByteBuffer.wrap(chunk, 0, chunk.length - CHECKSUM_BYTES);
        byte format = buffer.get();
        if (format != FORMAT) {
            throw new IllegalArgumentException("a chunk of format " + format + ", expected " + FORMAT);
        }
        long snapshot = buffer.getLong();
        long number = buffer.getLong();
        var parts = new ArrayList<Part>();
        while (buffer.hasRemaining()) {
            parts.add(decodePart(buffer));
        }
        return new SnapshotChunk(snapshot, number, List.copyOf(parts));
    }

    private static Part decodePart(ByteBuffer buffer) {
        require(buffer.remaining() >= 2);
        byte number = buffer.get();
        ColumnFamily family = ColumnFamily.fromWireNumber(number)
                .orElseThrow(() -> new IllegalArgumentException("a chunk with records of family " + number));
        byte[] key = new byte[Byte.toUnsignedInt(buffer.get())];
        require(buffer.remaining() >= key.length + 3 * Integer.BYTES);
        buffer.get(key);
        int total = buffer.getInt();
        int from = buffer.getInt();
        int length = buffer.getInt();
        require(total >= 0 && total <= RECORD_BYTES_MAX && from >= 0 && length >= 0 && length <= buffer.remaining());
        require((long) from + length <= total);
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return new Part(family, key, total, from, bytes);
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException("a chunk whose parts don't fit");
        }
    }
}
