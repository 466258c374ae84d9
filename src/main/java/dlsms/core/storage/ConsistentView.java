package dlsms.core.storage;

import dlsms.core.seat.StateRecord;
import dlsms.core.seat.User;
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

    private final ReadView moment;
    private final AppliedState applied;
    private final Optional<String> cluster;

    private ConsistentView(ReadView moment) {
        this.moment = moment;
        this.applied = AppliedRecords.decode(moment.get(ColumnFamily.META, MetaKey.APPLIED));
        this.cluster = moment.get(ColumnFamily.META, MetaKey.CLUSTER)
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.CLUSTER, record, ClusterRecord.parser()))
                .map(ClusterRecord::getClusterId);
    }

    /**
     * Opens a view of the current state. Thread-safe.
     *
     * @throws IllegalStateException if {@link RocksSnapshots#READERS_MAX} views are open
     */
    public static ConsistentView open(RocksDatabase database) {
        return database.watched(() -> openNow(database));
    }

    private static ConsistentView openNow(RocksDatabase database) {
        ReadView moment = ReadView.now(database);
        try {
            return new ConsistentView(moment);
        } catch (RuntimeException e) {
            moment.close();
            throw e;
        }
    }

    /** Returns how far the state had applied the log when the view was opened. */
    public AppliedState applied() {
        return applied;
    }

    /** Returns the cluster's id; empty if the cluster is not founded yet. */
    public Optional<String> cluster() {
        return cluster;
    }

    /**
     * Passes all records to the consumer, without password hashes, in lists of at most {@code chunk} records of one
     * kind. A record comes after the records to which it refers. Records are ordered by id. Past reservations follow
     * the live ones, ordered by user.
     */
    public void each(int chunk, Consumer<List<StateRecord>> consumer) {
        for (RecordKind<?, ?> kind : RecordKind.ALL) {
            each(kind.family(), kind.prefix(), chunk, (key, record) -> withoutHash(kind.read(key, record)), consumer);
            if (kind == RecordKind.RESERVATION) {
                // Read only the records keyed by user; the entries keyed by id just point to them.
                each(ColumnFamily.PAST, new byte[] {PastRecords.BY_USER}, chunk, PastRecords::decode, consumer);
            }
        }
    }

    private static StateRecord withoutHash(StateRecord record) {
        return record instanceof User user ? user.withoutHash() : record;
    }

    private void each(
            ColumnFamily family,
            byte[] prefix,
            int chunk,
            BiFunction<byte[], byte[], StateRecord> reader,
            Consumer<List<StateRecord>> consumer) {
        if (chunk < 1) {
            throw new IllegalArgumentException("chunks of " + chunk);
        }
        Optional<byte[]> from = Optional.of(prefix);
        while (from.isPresent()) {
            byte[] begin = from.get();
            var found = new ArrayList<StateRecord>();
            from = moment.over(family, cursor -> fill(found, chunk, cursor.at(begin), prefix, reader));
            if (!found.isEmpty()) {
                consumer.accept(List.copyOf(found));
            }
        }
    }

    /** Fills one list of records, and returns the key at which the next list begins; empty at the end. */
    private static Optional<byte[]> fill(
            List<StateRecord> found,
            int chunk,
            Cursor cursor,
            byte[] prefix,
            BiFunction<byte[], byte[], StateRecord> reader) {
        for (; cursor.validWithin(prefix); cursor.next()) {
            byte[] key = cursor.key();
            found.add(reader.apply(key, cursor.value()));
            if (found.size() == chunk) {
                return Optional.of(Arrays.copyOf(key, key.length + 1)); // the smallest key after this one
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        moment.close();
    }
}
