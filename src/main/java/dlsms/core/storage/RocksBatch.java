package dlsms.core.storage;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * A batch of writes that RocksDB applies atomically. The batch is encoded here in RocksDB's own format and passed in
 * one call, because a native call for each write would cost more than the write itself. Not thread-safe.
 *
 * <p>The batch starts with a sequence number (8 bytes, left 0 for RocksDB to set) and the number of writes (4 bytes,
 * little-endian). Each write consists of its kind (1 byte), the column family's id, the key, and the value: a record,
 * or the end key of a deleted range. Keys and values are prefixed by their length. Ids and lengths are varints.
 *
 * <p>The write-ahead log uses the same format, so RocksDB must support the format for as long as it can read old logs.
 */
public final class RocksBatch {

    private static final byte DELETE = 0x4;
    private static final byte PUT = 0x5;
    private static final byte DELETE_RANGE = 0xE;

    private static final int WRITE_COUNT_OFFSET = Long.BYTES;
    private static final int HEADER_BYTES = WRITE_COUNT_OFFSET + Integer.BYTES;
    private static final int VARINT_BYTES_MAX = 5;
    private static final int INITIAL_CAPACITY_BYTES = 8 << 10;

    private final int[] familyIds;
    private byte[] bytes = new byte[INITIAL_CAPACITY_BYTES];
    private int size = HEADER_BYTES;
    private int writeCount;

    /** @param familyIds RocksDB's ids in the order of {@link ColumnFamily} */
    RocksBatch(int[] familyIds) {
        this.familyIds = familyIds;
    }

    /** @param record the record with its frame */
    public void put(ColumnFamily family, byte[] key, byte[] record) {
        beginWrite(PUT, family, key, record.length);
        append(record);
    }

    /** Writes a protobuf message as a framed record. */
    public void put(ColumnFamily family, byte[] key, MessageLite message) {
        int payloadBytes = message.getSerializedSize();
        beginWrite(PUT, family, key, Frame.HEADER_BYTES + payloadBytes);
        try {
            message.writeTo(CodedOutputStream.newInstance(bytes, size + Frame.HEADER_BYTES, payloadBytes));
        } catch (IOException e) {
            throw new IllegalStateException("room of the message's own size was too small", e);
        }
        finishRecord(key, payloadBytes);
    }

    /** Writes a framed payload of {@code payloadBytes} bytes, which {@code payload} must fill completely. */
    void put(ColumnFamily family, byte[] key, int payloadBytes, Consumer<ByteBuffer> payload) {
        beginWrite(PUT, family, key, Frame.HEADER_BYTES + payloadBytes);
        ByteBuffer target = ByteBuffer.wrap(bytes, size + Frame.HEADER_BYTES, payloadBytes);
        payload.accept(target);
        if (target.hasRemaining()) {
            throw new IllegalStateException("a record of " + family + " is " + target.remaining() + " bytes too short");
        }
        finishRecord(key, payloadBytes);
    }

    void delete(ColumnFamily family, byte[] key) {
        beginWrite(DELETE, family, key);
    }

    /** Deletes the keys from {@code from} (inclusive) to {@code to} (exclusive). */
    public void deleteRange(ColumnFamily family, byte[] from, byte[] to) {
        beginWrite(DELETE_RANGE, family, from, to.length);
        append(to);
    }

    boolean isEmpty() {
        return writeCount == 0;
    }

    /** Returns the batch in RocksDB's format. */
    byte[] toByteArray() {
        byte[] encoded = Arrays.copyOf(bytes, size);
        ByteBuffer.wrap(encoded).putInt(WRITE_COUNT_OFFSET, Integer.reverseBytes(writeCount));
        return encoded;
    }

    private void finishRecord(byte[] key, int payloadBytes) {
        int recordBytes = Frame.HEADER_BYTES + payloadBytes;
        Frame.writeHeader(key, bytes, size, recordBytes);
        size += recordBytes;
    }

    /** Begins a write, and reserves space after the key for a length-prefixed value of {@code moreBytes}. */
    private void beginWrite(byte kind, ColumnFamily family, byte[] key, int moreBytes) {
        beginWrite(kind, family, key);
        ensureCapacity(VARINT_BYTES_MAX + moreBytes);
        appendVarint(moreBytes);
    }

    private void beginWrite(byte kind, ColumnFamily family, byte[] key) {
        writeCount += 1;
        ensureCapacity(1 + 2 * VARINT_BYTES_MAX + key.length);
        bytes[size] = kind;
        size += 1;
        appendVarint(familyIds[family.ordinal()]);
        appendVarint(key.length);
        append(key);
    }

    private void ensureCapacity(int moreBytes) {
        int requiredBytes = Math.addExact(size, moreBytes);
        if (requiredBytes > bytes.length) {
            bytes = Arrays.copyOf(
                    bytes, (int) Math.min(Integer.MAX_VALUE - 8, Math.max(requiredBytes, 2L * bytes.length)));
        }
    }

    private void append(byte[] data) {
        System.arraycopy(data, 0, bytes, size, data.length);
        size += data.length;
    }

    /** Appends a varint: seven bits in each byte, the lowest first; the top bit is set if more bytes follow. */
    private void appendVarint(int number) {
        int remaining = number;
        while (remaining > 0x7F) {
            bytes[size] = (byte) (remaining | 0x80);
            size += 1;
            remaining >>>= 7;
        }
        bytes[size] = (byte) remaining;
        size += 1;
    }
}
