package dlsms.integration.projection;

import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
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
    static final int BATCH_ROWS_MAX = 2_500;

    private static final String INSERT_BRANCH = """
            INSERT INTO projection.branches (epoch, branch) VALUES (:epoch, :branch) ON CONFLICT DO NOTHING""";

    private static final String INSERT_AREA = """
            INSERT INTO projection.areas (epoch, branch, area) VALUES (:epoch, :branch, :area)
            ON CONFLICT DO NOTHING""";

    private static final String DELETE_OLD_RESERVATIONS =
            "DELETE FROM projection.reservations WHERE epoch = :epoch AND id < :from";

    private final Handle handle;
    private final long epoch;

    RowWriter(Handle handle, long epoch) {
        this.handle = handle;
        this.epoch = epoch;
    }

    /** @return the number of rows written or deleted */
    int write(RowChanges changes) {
        if (changes.firstKeptReservationId() > 0) {
            handle.createUpdate(DELETE_OLD_RESERVATIONS)
                    .bind("epoch", epoch)
                    .bind("from", changes.firstKeptReservationId())
                    .execute();
        }
        int rowCount = 0;
        for (RecordTable table : RecordTable.ALL) {
            Collection<StateRecord> upserts = changes.upserts(table).values();
            Collection<Integer> deletedIds = changes.deletions(table);
            delete(table, deletedIds);
            if (table == RecordTable.RESERVATIONS) {
                writeReservations(upserts, changes.movedReservationIds());
            } else {
                write(upserts);
            }
            rowCount += upserts.size() + deletedIds.size();
        }
        return rowCount;
    }

    // Writes reservations so that they never overlap, even briefly within the transaction: first writes the
    // reservations that no longer occupy a seat, then deletes the moved reservations, and finally writes the rest.
    private void writeReservations(Collection<StateRecord> reservations, Collection<Integer> movedIds) {
        var byOccupiesSeat = reservations.stream().collect(Collectors.partitioningBy(RowWriter::occupiesSeat));
        write(byOccupiesSeat.get(false));
        delete(RecordTable.RESERVATIONS, movedIds);
        write(byOccupiesSeat.get(true));
    }

    private static boolean occupiesSeat(StateRecord record) {
        return record instanceof Reservation reservation && reservation.status().occupiesSeat();
    }

    private void delete(RecordTable table, Collection<Integer> ids) {
        String sql = "DELETE FROM projection." + table.tableName() + " WHERE epoch = :epoch AND id = :id";
        executeBatch(sql, ids, (row, id) -> row.bind("id", id));
    }

    /**
     * @param records records of one kind. They must be ordered by id, because PostgreSQL checks for overlapping
     *     reservations after each row that is written
     */
    void write(Collection<StateRecord> records) {
        if (records.isEmpty()) {
            return;
        }
        RecordTable table = RecordTable.of(records.iterator().next());
        if (table == RecordTable.SEATS) {
            writeBranchesAndAreas(records.stream().map(Seat.class::cast).toList());
        }
        executeBatch(table.upsertSql(), records, table::bind);
    }

    private void writeBranchesAndAreas(List<Seat> seats) {
        SortedSet<String> branches = new TreeSet<>();
        SortedSet<AreaKey> areas = new TreeSet<>();
        for (Seat seat : seats) {
            branches.add(SqlValues.sanitize(seat.branch()));
            areas.add(AreaKey.of(seat));
        }
        executeBatch(INSERT_BRANCH, branches, (row, branch) -> row.bind("branch", branch));
        executeBatch(
                INSERT_AREA,
                areas,
                (row, place) -> row.bind("branch", place.branch()).bind("area", place.area()));
    }

    private <T> void executeBatch(String sql, Collection<T> values, BiConsumer<PreparedBatch, T> binding) {
        if (values.isEmpty()) {
            return;
        }
        try (PreparedBatch batch = handle.prepareBatch(sql)) {
            for (T value : values) {
                batch.bind("epoch", epoch);
                binding.accept(batch, value);
                batch.add();
                if (batch.size() == BATCH_ROWS_MAX) {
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
            return new AreaKey(SqlValues.sanitize(seat.branch()), SqlValues.sanitize(seat.area()));
        }

        @Override
        public int compareTo(AreaKey other) {
            int byBranch = branch.compareTo(other.branch);
            return byBranch != 0 ? byBranch : area.compareTo(other.area);
        }
    }
}
