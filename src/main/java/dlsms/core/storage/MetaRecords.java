package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Encodes the non-protobuf records in {@link ColumnFamily#META}. Numbers take 8 bytes, and any string comes last. */
public final class MetaRecords {

    private MetaRecords() {}

    /** Encodes the term, followed by the vote. */
    static byte[] encode(HardState state) {
        byte[] vote = state.vote().map(NodeId::value).orElse("").getBytes(StandardCharsets.US_ASCII);
        byte[] payload = ByteBuffer.allocate(Long.BYTES + vote.length)
                .putLong(state.term())
                .put(vote)
                .array();
        return Frame.wrap(MetaKey.HARD_STATE, payload);
    }

    public static HardState decodeHardState(byte[] record) {
        ByteBuffer payload = readPayload(MetaKey.HARD_STATE, record, Long.BYTES);
        long term = payload.getLong();
        String vote = StandardCharsets.US_ASCII.decode(payload).toString();
        return new HardState(term, vote.isEmpty() ? Optional.empty() : Optional.of(new NodeId(vote)));
    }

    /** Encodes the term, the index and the rolling hash. */
    static byte[] encode(LogBase base) {
        byte[] payload = ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(base.position().term())
                .putLong(base.index())
                .putLong(base.chain())
                .array();
        return Frame.wrap(MetaKey.BASE, payload);
    }

    static LogBase decodeBase(byte[] record) {
        ByteBuffer payload = readPayload(MetaKey.BASE, record, 3 * Long.BYTES);
        return new LogBase(new LogPosition(payload.getLong(), payload.getLong()), payload.getLong());
    }

    static byte[] encodeNumber(byte[] key, long number) {
        return Frame.wrap(key, ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    static long decodeNumber(byte[] key, byte[] record) {
        return readPayload(key, record, Long.BYTES).getLong();
    }

    static byte[] encodeText(byte[] key, String text) {
        return Frame.wrap(key, text.getBytes(StandardCharsets.US_ASCII));
    }

    static String decodeText(byte[] key, byte[] record) {
        return StandardCharsets.US_ASCII.decode(readPayload(key, record, 0)).toString();
    }

    private static ByteBuffer readPayload(byte[] key, byte[] record, int bytesMin) {
        ByteBuffer payload = Frame.verifyAndGetPayload(ColumnFamily.META, key, record);
        if (payload.remaining() < bytesMin) {
            throw new CorruptDataException(new String(key, StandardCharsets.US_ASCII) + " has " + payload.remaining()
                    + " bytes, at least " + bytesMin + " expected");
        }
        return payload;
    }
}
