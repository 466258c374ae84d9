package dlsms.core.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import dlsms.core.codec.CorruptDataException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * The header of each record on disk: the format version (1 byte) and a CRC32C (4) over the key and the payload.
 * Including the key detects misplaced records as well as flipped bits.
 */
public final class Frame {

    public static final int HEADER_BYTES = 5;

    private static final byte VERSION = 1;

    /** The format version of {@link MetaKey#APPLIED}. Release 0.1 knows no levels, and so must reject the record. */
    private static final byte VERSION_WITH_LEVEL = 2;

    private Frame() {}

    /** Frames a payload that is already encoded. */
    static byte[] wrap(byte[] key, byte[] payload) {
        byte[] record = new byte[HEADER_BYTES + payload.length];
        System.arraycopy(payload, 0, record, HEADER_BYTES, payload.length);
        writeHeader(key, record, 0, record.length);
        return record;
    }

    /** Frames a payload that contains the level. */
    static byte[] wrapWithLevel(byte[] key, byte[] payload) {
        byte[] record = wrap(key, payload);
        record[0] = VERSION_WITH_LEVEL;
        return record;
    }

    /**
     * Fills in the header of the record at offset {@code offset}. The payload must already be in place, {@link
     * #HEADER_BYTES} after that offset.
     */
    static void writeHeader(byte[] key, byte[] bytes, int offset, int recordBytes) {
        bytes[offset] = VERSION;
        ByteBuffer.wrap(bytes).putInt(offset + 1, checksum(key, bytes, offset, recordBytes));
    }

    /** @throws CorruptDataException if the record isn't what was written under this key */
    public static <M> M unwrap(ColumnFamily family, byte[] key, byte[] record, Parser<M> parser) {
        ByteBuffer payload = verifyAndGetPayload(family, key, record);
        try {
            return parser.parseFrom(record, payload.position(), payload.remaining());
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptDataException(describe(family, key) + " can't be decoded: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the payload.
     *
     * @throws CorruptDataException if the record isn't what was written under this key
     */
    static ByteBuffer verifyAndGetPayload(ColumnFamily family, byte[] key, byte[] record) {
        if (record.length < HEADER_BYTES) {
            throw new CorruptDataException(
                    describe(family, key) + " has " + record.length + " bytes, at least " + HEADER_BYTES + " expected");
        }
        if (record[0] != VERSION && (record[0] != VERSION_WITH_LEVEL || family != ColumnFamily.META)) {
            throw new CorruptDataException(
                    describe(family, key) + " has format " + record[0] + ", which this release doesn't write there");
        }
        if (ByteBuffer.wrap(record).getInt(1) != checksum(key, record, 0, record.length)) {
            throw new CorruptDataException(describe(family, key) + ": the checksum does not match");
        }
        return ByteBuffer.wrap(record, HEADER_BYTES, record.length - HEADER_BYTES);
    }

    private static int checksum(byte[] key, byte[] bytes, int offset, int recordBytes) {
        var crc = new CRC32C();
        crc.update(key, 0, key.length);
        crc.update(bytes, offset + HEADER_BYTES, recordBytes - HEADER_BYTES);
        return (int) crc.getValue();
    }

    private static String describe(ColumnFamily family, byte[] key) {
        return family.label() + " record " + HexFormat.of().formatHex(key);
    }
}
