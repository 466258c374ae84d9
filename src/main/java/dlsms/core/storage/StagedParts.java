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
final class StagedParts {

    private final Destination place;
    private Optional<SnapshotChunk.Part> begun;

    /** The destination of complete records. */
    interface Destination {
        void put(Batch batch, ColumnFamily family, byte[] key, byte[] record);
    }

    /** Creates an assembler that writes each record to its original column family and key. */
    StagedParts(RocksFolder staged) {
        this(staged, Batch::put);
    }

    StagedParts(RocksFolder staged, Destination place) {
        this.place = place;
        this.begun = staged.get(ColumnFamily.META, MetaKey.STAGING_PART).map(StagedParts::decode);
    }

    /** @throws IllegalArgumentException if parts don't match, or a record isn't what was written under its key */
    void put(Batch batch, List<SnapshotChunk.Part> parts) {
        boolean waited = begun.isPresent();
        for (SnapshotChunk.Part part : parts) {
            SnapshotChunk.Part soFar = begun.map(before -> joined(before, part)).orElse(part);
            if (!soFar.isFirst()) {
                throw new IllegalArgumentException("a record of " + soFar.family() + " that begins in the middle");
            }
            if (soFar.isLast()) {
                put(batch, soFar);
            }
            begun = soFar.isLast() ? Optional.empty() : Optional.of(soFar);
        }
        if (begun.isPresent()) {
            batch.put(ColumnFamily.META, MetaKey.STAGING_PART, encode(begun.get()));
        } else if (waited) {
            batch.delete(ColumnFamily.META, MetaKey.STAGING_PART);
        }
    }

    private static SnapshotChunk.Part joined(SnapshotChunk.Part before, SnapshotChunk.Part next) {
        boolean follows = before.family() == next.family()
                && Arrays.equals(before.key(), next.key())
                && before.total() == next.total()
                && next.from() == before.bytes().length;
        if (!follows) {
            throw new IllegalArgumentException("a record of " + before.family() + " that does not go on");
        }
        byte[] bytes = Arrays.copyOf(before.bytes(), before.bytes().length + next.bytes().length);
        System.arraycopy(next.bytes(), 0, bytes, before.bytes().length, next.bytes().length);
        return new SnapshotChunk.Part(before.family(), before.key(), before.total(), 0, bytes);
    }

    private void put(Batch batch, SnapshotChunk.Part whole) {
        if (!whole.family().isState(whole.key())) {
            throw new IllegalArgumentException("a record of " + whole.family() + " that is not of the state");
        }
        try {
            Frame.open(whole.family(), whole.key(), whole.bytes());
        } catch (CorruptDataException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        place.put(batch, whole.family(), whole.key(), whole.bytes());
    }

    private static byte[] encode(SnapshotChunk.Part part) {
        byte[] payload = ByteBuffer.allocate(2 + part.key().length + Integer.BYTES + part.bytes().length)
                .put(part.family().wireNumber())
                .put((byte) part.key().length)
                .put(part.key())
                .putInt(part.total())
                .put(part.bytes())
                .array();
        return Frame.wrap(MetaKey.STAGING_PART, payload);
    }

    private static SnapshotChunk.Part decode(byte[] record) {
        ByteBuffer payload = Frame.open(ColumnFamily.META, MetaKey.STAGING_PART, record);
        ColumnFamily family = ColumnFamily.ofState(payload.get())
                .orElseThrow(() -> new CorruptDataException("a staged part is of no family"));
        byte[] key = new byte[Byte.toUnsignedInt(payload.get())];
        payload.get(key);
        int total = payload.getInt();
        byte[] bytes = new byte[payload.remaining()];
        payload.get(bytes);
        return new SnapshotChunk.Part(family, key, total, 0, bytes);
    }
}
