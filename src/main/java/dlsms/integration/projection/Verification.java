package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.storage.ConsistentView;
import dlsms.core.storage.Outbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import org.jdbi.v3.core.Handle;

/**
 * Compares PostgreSQL with this node's state, row by row, without pausing either. It takes a snapshot of the state and
 * then a snapshot of the database. The events that occurred between the two snapshots are applied to the first one
 * before the comparison. Blocks the calling thread.
 */
final class Verification {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    /** The longest wait within a transaction. The server ends a session that is idle in a transaction for 5 s. */
    private static final Duration IN_TRANSACTION_WAIT_MAX = Duration.ofSeconds(3);

    private static final int FETCH_SIZE = 1_000;
    private static final int BATCH_ENTRIES_MAX = 1_000;
    private static final long BATCH_BYTES_MAX = 4 << 20;

    private final ProjectionSource source;
    private final Database database;
    private final long deadlineNanos;
    private final boolean checkWholeHistory;
    private final List<String> differences = new ArrayList<>();
    private long omittedDifferenceCount;
    private long rowsChecked;

    /**
     * @param timeout how long to wait for PostgreSQL and the state to catch up with each other
     * @param checkWholeHistory true to check the seals of the whole audit log, false for its newest rows only
     */
    Verification(ProjectionSource source, Database database, Duration timeout, boolean checkWholeHistory) {
        this.checkWholeHistory = checkWholeHistory;
        this.source = source;
        this.database = database;
        this.deadlineNanos = System.nanoTime() + timeout.toNanos();
    }

    /** @throws IllegalStateException if no comparison is possible; the message says why */
    VerificationReport run() {
        try (ConsistentView snapshot = source.snapshots().get()) {
            long fromIndex = snapshot.applied().position().index();
            awaitAppliedIndex(awaitProjectedIndex(snapshot, fromIndex), deadlineNanos);
            var expected = new ExpectedRows(snapshot);
            return database.inSnapshot(handle -> compare(handle, expected, fromIndex));
        }
    }

    private long awaitProjectedIndex(ConsistentView snapshot, long index) {
        String cluster =
                snapshot.clusterId().orElseThrow(() -> new IllegalStateException("the cluster is not founded yet"));
        ProjectionPosition position = readPosition(cluster);
        while (position.appliedIndex() < index || position.isRebuildRequested()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IllegalStateException("PostgreSQL is at " + position.appliedIndex() + ", the state at "
                        + index + (position.isRebuildRequested() ? ", and a rebuild is to be done" : ""));
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            position = readPosition(cluster);
        }
        return position.appliedIndex();
    }

    private ProjectionPosition readPosition(String cluster) {
        ProjectionPosition position = database.inTransaction(PositionTable::read)
                .orElseThrow(() -> new IllegalStateException("nothing was projected yet"));
        if (!position.clusterId().equals(cluster)) {
            throw new IllegalStateException("the database holds the rows of cluster " + position.clusterId());
        }
        return position;
    }

    private VerificationReport compare(Handle handle, ExpectedRows expected, long fromIndex) {
        ProjectionPosition position = PositionTable.read(handle).orElseThrow();
        applyEvents(expected, fromIndex, position.appliedIndex());
        for (RecordTable table : RecordTable.ALL) {
            compare(handle, table, position.epoch(), expected.forTable(table));
        }
        compareAreas(handle, position.epoch(), expected.areas());
        var historyCheck = new HistoryCheck(handle, position, this::addDifference);
        historyCheck.reportGaps(checkWholeHistory);
        rowsChecked += historyCheck.run(source.outbox());
        var sealCheck = new SealCheck(handle, position.clusterNumber(), source.createSealer(), this::addDifference);
        rowsChecked += sealCheck.run(checkWholeHistory);
        return new VerificationReport(
                position.appliedIndex(), rowsChecked, List.copyOf(differences), omittedDifferenceCount);
    }

    private void applyEvents(ExpectedRows expected, long fromIndex, long toIndex) {
        long currentIndex = fromIndex;
        long waitDeadlineNanos = System.nanoTime() + IN_TRANSACTION_WAIT_MAX.toNanos();
        while (currentIndex < toIndex) {
            Outbox.Batch batch = source.outbox().after(currentIndex, BATCH_ENTRIES_MAX, BATCH_BYTES_MAX);
            if (batch.after() > currentIndex) {
                throw new IllegalStateException("the outbox no longer has what has happened since; again, please");
            }
            List<OutboxEntry> entries = batch.entries().stream()
                    .filter(entry -> entry.position().index() <= toIndex)
                    .toList();
            expected.apply(entries, fromIndex);
            currentIndex = Math.max(currentIndex, batch.through());
            if (currentIndex < toIndex && batch.entries().isEmpty()) {
                awaitAppliedIndex(toIndex, waitDeadlineNanos);
            }
        }
    }

    private void awaitAppliedIndex(long index, long waitDeadlineNanos) {
        while (source.appliedIndex().getAsLong() < index) {
            if (System.nanoTime() - waitDeadlineNanos > 0) {
                throw new IllegalStateException("PostgreSQL is at " + index + ", this node only at "
                        + source.appliedIndex().getAsLong());
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private void compare(Handle handle, RecordTable table, long epoch, RowFingerprints expected) {
        handle.createQuery(table.selectSql())
                .bind("epoch", epoch)
                .setFetchSize(FETCH_SIZE)
                .map((row, context) -> new Row(row.getInt("id"), table.formatRow(row)))
                .useStream(actual -> actual.forEach(row -> {
                    rowsChecked++;
                    if (!expected.removeAndCompare(row.id(), row.text())) {
                        addDifference(table.tableName() + " " + row.id() + ": not as in the state: " + row.text());
                    }
                }));
        List<Integer> missingIds = expected.remainingIds(VerificationReport.DIFFERENCES_MAX);
        missingIds.forEach(id -> addDifference(table.tableName() + " " + id + ": missing"));
        omittedDifferenceCount += expected.size() - missingIds.size();
    }

    private record Row(int id, String text) {}

    private void compareAreas(Handle handle, long epoch, TreeSet<RowWriter.AreaKey> expected) {
        var branches = new TreeSet<String>();
        expected.forEach(place -> branches.add(place.branch()));
        var areas = new TreeSet<>(expected);
        handle.createQuery("SELECT branch FROM projection.branches WHERE epoch = :epoch")
                .bind("epoch", epoch)
                .mapTo(String.class)
                .forEach(branch -> checkExpected("branches", branches, branch));
        handle.createQuery("SELECT branch, area FROM projection.areas WHERE epoch = :epoch")
                .bind("epoch", epoch)
                .map((row, context) -> new RowWriter.AreaKey(row.getString("branch"), row.getString("area")))
                .forEach(place -> checkExpected("areas", areas, place));
        branches.forEach(branch -> addDifference("branches " + branch + ": missing"));
        areas.forEach(place -> addDifference("areas " + place + ": missing"));
    }

    private <T> void checkExpected(String table, TreeSet<T> expected, T actual) {
        rowsChecked++;
        if (!expected.remove(actual)) {
            addDifference(table + " " + actual + ": not in the state");
        }
    }

    private void addDifference(String difference) {
        if (differences.size() < VerificationReport.DIFFERENCES_MAX) {
            differences.add(difference);
        } else {
            omittedDifferenceCount++;
        }
    }
}
