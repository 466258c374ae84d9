package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Assembles records from parts. The parts of an incomplete record are stored on disk until the next chunk arrives.
 * Single use.
 */
public final class RecordAssembler {

    private final Destination destination;
    private Optional<SnapshotChunk.Part> incompleteRecord;

    /** The destination of complete records. */
    public interface Destination {
        void put(RocksBatch batch, ColumnFamily family, byte[] key, byte[] record);
    }

    /** Creates an assembler that writes each record to its original column family and key. */
    RecordAssembler(RocksFolder stagedFolder) {
        this(stagedFolder, RocksBatch::put);
    }

    public RecordAssembler(RocksFolder stagedFolder, Destination destination) {
        this.destination = destination;
        this.incompleteRecord =
                stagedFolder.get(ColumnFamily.META, MetaKey.STAGING_PART).map(RecordAssembler::decode);
    }

    /** @throws IllegalArgumentException if parts don't match, or a record isn't what was written under its key */
    public void put(RocksBatch batch, List<SnapshotChunk.Part> parts) {
        boolean hadPartial = incompleteRecord.isPresent();
        for (SnapshotChunk.Part part : parts) {
            SnapshotChunk.Part assembled =
                    incompleteRecord.map(before -> concat(before, part)).orElse(part);
            if (!assembled.isFirst()) {
                throw new IllegalArgumentException("a record of " + assembled.family() + " that begins in the middle");
            }
            if (assembled.isLast()) {
                put(batch, assembled);
            }
            incompleteRecord = assembled.isLast() ? Optional.empty() : Optional.of(assembled);
        }
        if (incompleteRecord.isPresent()) {
            batch.put(ColumnFamily.META, MetaKey.STAGING_PART, encode(incompleteRecord.get()));
        } else if (hadPartial) {
            batch.delete(ColumnFamily.META, MetaKey.STAGING_PART);
        }
    }

    private static SnapshotChunk.Part concat(SnapshotChunk.Part before, SnapshotChunk.Part next) {
        boolean isContiguous = before.family() == next.family()
                && Arrays.equals(before.key(), next.key())
                && before.recordLength() == next.recordLength()
                && next.offset() == before.bytes().length;
        if (!isContiguous) {
            throw new IllegalArgumentException("a record of " + before.family() + " that does not go on");
        }
        byte[] bytes = Arrays.copyOf(before.bytes(), before.bytes().length + next.bytes().length);
        System.arraycopy(next.bytes(), 0, bytes, before.bytes().length, next.bytes().length);
        return new SnapshotChunk.Part(before.family(), before.key(), before.recordLength(), 0, bytes);
    }

    private void put(RocksBatch batch, SnapshotChunk.Part completeRecord) {
        if (!completeRecord.family().isState(completeRecord.key())) {
            throw new IllegalArgumentException("a record of " + completeRecord.family() + " that is not of the state");
        }
        try {
            Frame.verifyAndGetPayload(completeRecord.family(), completeRecord.key(), completeRecord.bytes());
        } catch (CorruptDataException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        destination.put(batch, completeRecord.family(), completeRecord.key(), completeRecord.bytes());
    }

    private static byte[] encode(SnapshotChunk.Part part) {
        byte[] payload = ByteBuffer.allocate(2 + part.key().length + Integer.BYTES + part.bytes().length)
                .put(part.family().wireNumber())
                .put((byte) part.key().length)
                .put(part.key())
                .putInt(part.recordLength())
                .put(part.bytes())
                .array();
        return Frame.wrap(MetaKey.STAGING_PART, payload);
    }

    private static SnapshotChunk.Part decode(byte[] record) {
        ByteBuffer payload = Frame.verifyAndGetPayload(ColumnFamily.META, MetaKey.STAGING_PART, record);
        ColumnFamily family = ColumnFamily.fromWireNumber(payload.get())
                .orElseThrow(() -> new CorruptDataException("a staged part is of no family"));
        byte[] key = new byte[Byte.toUnsignedInt(payload.get())];
        payload.get(key);
        int recordLength = payload.getInt();
        byte[] bytes = new byte[payload.remaining()];
        payload.get(bytes);
        return new SnapshotChunk.Part(family, key, recordLength, 0, bytes);
    }
}
