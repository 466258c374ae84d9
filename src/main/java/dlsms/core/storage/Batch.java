package dlsms.core.storage;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Writes that RocksDB applies atomically. The batch is encoded here in RocksDB's own format and passed in one call,
 * because a native call for each write would cost more than the write itself. Not thread-safe.
 *
 * <p>The format: a sequence number (8 bytes; 0, because RocksDB sets it), the number of writes (4, little-endian), then
 * for each write its kind (1), the column family's id, the key, and the record or the end of the range, each prefixed
 * by its length. Ids and lengths are varints. The write-ahead log has the same format, so it stays valid as long as
 * RocksDB can read old logs.
 */
final class Batch {

    private static final byte DELETE = 0x4;
    private static final byte PUT = 0x5;
    private static final byte DELETE_RANGE = 0xE;

    private static final int WRITES_AT = Long.BYTES;
    private static final int HEADER_BYTES = WRITES_AT + Integer.BYTES;
    private static final int VARINT_BYTES_MAX = 5;
    private static final int BYTES_AT_FIRST = 8 << 10;

    private final int[] familyIds;
    private byte[] bytes = new byte[BYTES_AT_FIRST];
    private int size = HEADER_BYTES;
    private int writes;

    /** @param familyIds RocksDB's ids in the order of {@link ColumnFamily} */
    Batch(int[] familyIds) {
        this.familyIds = familyIds;
    }

    /** @param record the record with its frame */
    void put(ColumnFamily family, byte[] key, byte[] record) {
        begin(PUT, family, key, record.length);
        append(record);
    }

    /** Writes a protobuf message as a framed record. */
    void put(ColumnFamily family, byte[] key, MessageLite message) {
        int payloadBytes = message.getSerializedSize();
        begin(PUT, family, key, Frame.HEADER_BYTES + payloadBytes);
        try {
            message.writeTo(CodedOutputStream.newInstance(bytes, size + Frame.HEADER_BYTES, payloadBytes));
        } catch (IOException e) {
            throw new IllegalStateException("room of the message's own size was too small", e);
        }
        seal(key, payloadBytes);
    }

    /** Writes a framed payload of {@code payloadBytes} bytes, which {@code payload} must fill completely. */
    void put(ColumnFamily family, byte[] key, int payloadBytes, Consumer<ByteBuffer> payload) {
        begin(PUT, family, key, Frame.HEADER_BYTES + payloadBytes);
        ByteBuffer room = ByteBuffer.wrap(bytes, size + Frame.HEADER_BYTES, payloadBytes);
        payload.accept(room);
        if (room.hasRemaining()) {
            throw new IllegalStateException("a record of " + family + " is " + room.remaining() + " bytes too short");
        }
        seal(key, payloadBytes);
    }

    void delete(ColumnFamily family, byte[] key) {
        begin(DELETE, family, key);
    }

    /** Deletes the keys from {@code from} (inclusive) to {@code to} (exclusive). */
    void deleteRange(ColumnFamily family, byte[] from, byte[] to) {
        begin(DELETE_RANGE, family, from, to.length);
        append(to);
    }

    /** Returns the batch in RocksDB's format. */
    byte[] encoded() {
        byte[] encoded = Arrays.copyOf(bytes, size);
        ByteBuffer.wrap(encoded).putInt(WRITES_AT, Integer.reverseBytes(writes));
        return encoded;
    }

    private void seal(byte[] key, int payloadBytes) {
        int recordBytes = Frame.HEADER_BYTES + payloadBytes;
        Frame.seal(key, bytes, size, recordBytes);
        size += recordBytes;
    }

    /** Begins a write, and reserves space after the key for a length-prefixed value of {@code moreBytes}. */
    private void begin(byte kind, ColumnFamily family, byte[] key, int moreBytes) {
        begin(kind, family, key);
        reserve(VARINT_BYTES_MAX + moreBytes);
        appendNumber(moreBytes);
    }

    private void begin(byte kind, ColumnFamily family, byte[] key) {
        writes += 1;
        reserve(1 + 2 * VARINT_BYTES_MAX + key.length);
        bytes[size] = kind;
        size += 1;
        appendNumber(familyIds[family.ordinal()]);
        appendNumber(key.length);
        append(key);
    }

    private void reserve(int moreBytes) {
        int needed = Math.addExact(size, moreBytes);
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, (int) Math.min(Integer.MAX_VALUE - 8, Math.max(needed, 2L * bytes.length)));
        }
    }

    private void append(byte[] more) {
        System.arraycopy(more, 0, bytes, size, more.length);
        size += more.length;
    }

    /** Appends a varint: seven bits in each byte, the lowest first; the top bit is set if more bytes follow. */
    private void appendNumber(int number) {
        int left = number;
        while (left > 0x7F) {
            bytes[size] = (byte) (left | 0x80);
            size += 1;
            left >>>= 7;
        }
        bytes[size] = (byte) left;
        size += 1;
    }
}
