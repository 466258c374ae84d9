package dlsms.integration.projection;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.StateRecord;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * Writes the rows of one epoch, in one batch per table. Existing rows are overwritten, so manual edits have no effect
 * on the result. Confined to one thread and one transaction.
 */
final class RowWriter {

    /** The maximum number of rows per round trip, which limits the memory for bound parameters. */
    static final int ROWS_AT_ONCE = 2_500;

    private static final String BRANCHES = """
            INSERT INTO projection.branches (epoch, branch) VALUES (:epoch, :branch) ON CONFLICT DO NOTHING""";

    private static final String AREAS = """
            INSERT INTO projection.areas (epoch, branch, area) VALUES (:epoch, :branch, :area)
            ON CONFLICT DO NOTHING""";

    private static final String RESERVATIONS_GONE =
            "DELETE FROM projection.reservations WHERE epoch = :epoch AND id < :from";

    private final Handle handle;
    private final long epoch;

    RowWriter(Handle handle, long epoch) {
        this.handle = handle;
        this.epoch = epoch;
    }

    /** @return the number of rows written or deleted */
    int write(Delta delta) {
        if (delta.reservationsFrom() > 0) {
            handle.createUpdate(RESERVATIONS_GONE)
                    .bind("epoch", epoch)
                    .bind("from", delta.reservationsFrom())
                    .execute();
        }
        int rows = 0;
        for (RecordTable table : RecordTable.ALL) {
            Collection<StateRecord> written = delta.written(table).values();
            Collection<Integer> gone = delta.gone(table);
            delete(table, gone);
            if (table == RecordTable.RESERVATIONS) {
                writeReservations(written, delta.moved());
            } else {
                write(written);
            }
            rows += written.size() + gone.size();
        }
        return rows;
    }

    // Writes reservations so that they never overlap, even briefly within the transaction: first writes the
    // reservations that no longer occupy a seat, then deletes the moved reservations, and finally writes the rest.
    private void writeReservations(Collection<StateRecord> reservations, Collection<Integer> moved) {
        var byBlocking = reservations.stream().collect(Collectors.partitioningBy(RowWriter::blocks));
        write(byBlocking.get(false));
        delete(RecordTable.RESERVATIONS, moved);
        write(byBlocking.get(true));
    }

    private static boolean blocks(StateRecord record) {
        return record instanceof Reservation reservation && reservation.status().blocks();
    }

    private void delete(RecordTable table, Collection<Integer> ids) {
        String sql = "DELETE FROM projection." + table.title() + " WHERE epoch = :epoch AND id = :id";
        batch(sql, ids, (row, id) -> row.bind("id", id));
    }

    /** @param records records of one kind, ordered by id because of the constraint on the reservations table */
    void write(Collection<StateRecord> records) {
        if (records.isEmpty()) {
            return;
        }
        RecordTable table = RecordTable.of(records.iterator().next());
        if (table == RecordTable.SEATS) {
            writePlaces(records.stream().map(Seat.class::cast).toList());
        }
        batch(table.insert(), records, table::bind);
    }

    private void writePlaces(List<Seat> seats) {
        SortedSet<String> branches = new TreeSet<>();
        SortedSet<AreaKey> areas = new TreeSet<>();
        for (Seat seat : seats) {
            branches.add(Cells.text(seat.branch()));
            areas.add(AreaKey.of(seat));
        }
        batch(BRANCHES, branches, (row, branch) -> row.bind("branch", branch));
        batch(AREAS, areas, (row, place) -> row.bind("branch", place.branch()).bind("area", place.area()));
    }

    private <T> void batch(String sql, Collection<T> values, BiConsumer<PreparedBatch, T> binding) {
        if (values.isEmpty()) {
            return;
        }
        try (PreparedBatch batch = handle.prepareBatch(sql)) {
            for (T value : values) {
                batch.bind("epoch", epoch);
                binding.accept(batch, value);
                batch.add();
                if (batch.size() == ROWS_AT_ONCE) {
                    batch.execute();
                }
            }
            if (batch.size() > 0) {
                batch.execute();
            }
        }
    }

    /** An area of a branch. */
    record AreaKey(String branch, String area) implements Comparable<AreaKey> {

        static AreaKey of(Seat seat) {
            return new AreaKey(Cells.text(seat.branch()), Cells.text(seat.area()));
        }

        @Override
        public int compareTo(AreaKey other) {
            int byBranch = branch.compareTo(other.branch);
            return byBranch != 0 ? byBranch : area.compareTo(other.area);
        }
    }
}
