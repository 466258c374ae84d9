package dlsms.core.storage;

import dlsms.core.model.StateRecord;
import dlsms.wire.command.ClusterRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * A read-only, point-in-time view of the whole state, including history. It holds no lock, so slow consumers don't
 * block the main loop. If the database is reopened or a snapshot installed, the view becomes invalid, and any use
 * throws IllegalStateException. An open view keeps deleted data on disk. Not thread-safe.
 */
public final class ConsistentView implements AutoCloseable {

    private final ReadView view;
    private final AppliedState appliedState;
    private final Optional<String> clusterId;

    private ConsistentView(ReadView view) {
        this.view = view;
        this.appliedState = AppliedRecords.decode(view.get(ColumnFamily.META, MetaKey.APPLIED));
        this.clusterId = view.get(ColumnFamily.META, MetaKey.CLUSTER)
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.CLUSTER, record, ClusterRecord.parser()))
                .map(ClusterRecord::getClusterId);
    }

    /**
     * Opens a view of the current state. Thread-safe.
     *
     * @throws IllegalStateException if {@link RocksSnapshots#READERS_MAX} views are open
     */
    public static ConsistentView open(RocksDatabase database) {
        return database.readOrReportCorruption(() -> openView(database));
    }

    private static ConsistentView openView(RocksDatabase database) {
        ReadView view = ReadView.open(database);
        try {
            return new ConsistentView(view);
        } catch (RuntimeException e) {
            view.close();
            throw e;
        }
    }

    /** Returns how far the state had applied the log when the view was opened. */
    public AppliedState applied() {
        return appliedState;
    }

    /** Returns the cluster's id; empty if the cluster is not founded yet. */
    public Optional<String> clusterId() {
        return clusterId;
    }

    /**
     * Passes all records to the consumer, without password hashes, in lists of at most {@code chunkSize} records of one
     * kind. A record comes after the records to which it refers. Records are ordered by id. Past reservations follow
     * the live ones, ordered by user.
     */
    public void forEachChunk(int chunkSize, Consumer<List<StateRecord>> consumer) {
        for (RecordKind<?, ?> kind : RecordKind.ALL) {
            forEachChunk(
                    kind.family(),
                    kind.prefix(),
                    chunkSize,
                    (key, record) -> kind.read(key, record).withoutSecrets(),
                    consumer);
            if (kind == RecordKind.RESERVATION) {
                // A past reservation is stored under its user, with an index entry under its id. Skip the index
                // entries.
                forEachChunk(
                        ColumnFamily.PAST,
                        new byte[] {PastRecords.USER_KEY_PREFIX},
                        chunkSize,
                        PastRecords::decode,
                        consumer);
            }
        }
    }

    private void forEachChunk(
            ColumnFamily family,
            byte[] prefix,
            int chunkSize,
            BiFunction<byte[], byte[], StateRecord> reader,
            Consumer<List<StateRecord>> consumer) {
        if (chunkSize < 1) {
            throw new IllegalArgumentException("chunks of " + chunkSize);
        }
        Optional<byte[]> nextKey = Optional.of(prefix);
        while (nextKey.isPresent()) {
            byte[] startKey = nextKey.get();
            var chunk = new ArrayList<StateRecord>();
            nextKey = view.withCursor(
                    family, cursor -> fillChunk(chunk, chunkSize, cursor.seek(startKey), prefix, reader));
            if (!chunk.isEmpty()) {
                consumer.accept(List.copyOf(chunk));
            }
        }
    }

    /** Fills one list of records, and returns the key at which the next list begins; empty at the end. */
    private static Optional<byte[]> fillChunk(
            List<StateRecord> chunk,
            int chunkSize,
            Cursor cursor,
            byte[] prefix,
            BiFunction<byte[], byte[], StateRecord> reader) {
        for (; cursor.isAtKeyWithPrefix(prefix); cursor.next()) {
            byte[] key = cursor.key();
            chunk.add(reader.apply(key, cursor.value()));
            if (chunk.size() == chunkSize) {
                return Optional.of(Arrays.copyOf(key, key.length + 1)); // the smallest key after this one
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        view.close();
    }
}
