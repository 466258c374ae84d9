package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import java.nio.ByteBuffer;

/** Encodes non-negative numbers as big-endian keys, so that the keys sort in numeric order. */
public final class BigEndianKeys {

    private BigEndianKeys() {}

    public static byte[] ofIndex(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }

    public static byte[] ofNumber(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    /** @throws CorruptDataException if the key is not 8 bytes long */
    static long decodeIndex(ColumnFamily family, byte[] key) {
        if (key.length != Long.BYTES) {
            throw new CorruptDataException(family.label() + " has a key of " + key.length + " bytes, expected 8");
        }
        return ByteBuffer.wrap(key).getLong();
    }
}
