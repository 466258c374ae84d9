package dlsms.integration.projection;

import dlsms.core.model.Reservation;
import dlsms.core.model.StateRecord;
import dlsms.core.model.state.LastIds;
import dlsms.core.model.value.Micros;
import dlsms.core.storage.ConsistentView;
import dlsms.core.storage.Outbox;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewrites all rows in PostgreSQL. The rows are written as a new generation, called an epoch. Readers see the old epoch
 * until the new one is complete, and are then switched over in a single update.
 *
 * <p>The rows are copied from a snapshot of the state, in one transaction per chunk. New events are written between
 * chunks, so the outbox only has to retain the events that occur during one chunk. If an event has written or deleted a
 * row, the snapshot's outdated version of that row is skipped.
 *
 * <p>Each transaction checks that no newer rebuild has replaced this one. If a rebuild is interrupted, the next rebuild
 * deletes its rows. Runs on the projector's thread.
 */
final class Rebuild {

    private static final Logger LOG = LoggerFactory.getLogger(Rebuild.class);

    private final ProjectorContext context;
    private final ProjectionPosition startPosition;

    // The ids of the rows that events have changed or deleted since the snapshot was taken. The rebuild skips these
    // rows when it copies the snapshot. For rows that are newer than the snapshot, only deletions are recorded.
    private final Map<RecordTable, Set<Integer>> changedIds = new HashMap<>();
    private int firstKeptReservationId;
    private LastIds lastIds = new LastIds(0, 0, 0, 0);

    private Collection<Reservation> pendingReservations = List.of();
    private long rebuildEpoch;
    private long snapshotIndex;
    private long auditedIndex;
    private Instant lastEntryTime = Instant.EPOCH;

    /** @param startPosition the position as last read; the rebuild is abandoned if it has changed since */
    Rebuild(ProjectorContext context, ProjectionPosition startPosition) {
        this.context = context;
        this.startPosition = startPosition;
        this.auditedIndex = startPosition.auditedIndex();
        RecordTable.ALL.forEach(table -> changedIds.put(table, new HashSet<>()));
    }

    /** @throws SupersededException if this rebuild cannot continue, such as after a change of leader */
    void run() {
        begin();
        try (ConsistentView snapshot = context.source().snapshots().get()) {
            snapshotIndex = snapshot.applied().position().index();
            lastIds = snapshot.applied().lastIds();
            lastEntryTime = Micros.toInstant(snapshot.applied().stampMicros());
            if (snapshotIndex < Math.max(startPosition.appliedIndex(), startPosition.auditedIndex())
                    || !snapshot.clusterId()
                            .filter(startPosition.clusterId()::equals)
                            .isPresent()) {
                throw new SupersededException("the state is not the one that was asked for");
            }
            catchUp();
            write(snapshot);
        }
        finish();
    }

    private void begin() {
        rebuildEpoch = context.database().inTransaction(handle -> {
            long epoch = PositionTable.allocateEpoch(handle);
            requireCurrent(PositionTable.beginRebuild(handle, startPosition, epoch));
            return epoch;
        });
        context.counters().rebuildCount.incrementAndGet();
        context.counters().rowsRebuilt.set(0);
        LOG.info("event=projection-rebuild-begins epoch={} from={}", rebuildEpoch, startPosition.appliedIndex());
        boolean hasMoreRows = true;
        while (hasMoreRows) {
            hasMoreRows = context.database().inTransaction(handle -> {
                requireCurrent(PositionTable.lockRebuild(handle, rebuildEpoch));
                return EpochCleanup.deleteBatch(
                        handle,
                        startPosition.epoch(),
                        rebuildEpoch,
                        context.limits().rowsMax());
            });
        }
    }

    private void write(ConsistentView snapshot) {
        snapshot.forEachChunk(context.limits().rowsMax(), records -> {
            List<StateRecord> unchangedRecords = records.stream()
                    .filter(this::isUnchanged)
                    .sorted(Comparator.comparing(StateRecord::number))
                    .toList();
            pendingReservations = RowChanges.filterReservations(unchangedRecords);
            writeChunk(unchangedRecords);
        });
    }

    private boolean isUnchanged(StateRecord record) {
        boolean isDropped = record instanceof Reservation && record.number() < firstKeptReservationId;
        return !isDropped && !changedIds.get(RecordTable.of(record)).contains(record.number());
    }

    private void writeChunk(List<StateRecord> rows) {
        if (!context.source().isLeader().getAsBoolean()) {
            throw new SupersededException("another node leads");
        }
        context.database().inTransaction(handle -> {
            requireCurrent(PositionTable.lockRebuild(handle, rebuildEpoch));
            new RowWriter(handle, rebuildEpoch).write(rows);
            return rebuildEpoch;
        });
        context.counters().rowsRebuilt.addAndGet(rows.size());
        catchUp();
    }

    private void catchUp() {
        long targetIndex =
                Math.max(snapshotIndex, context.source().appliedIndex().getAsLong());
        while (auditedIndex < targetIndex) {
            var limits = context.limits();
            Outbox.Batch batch = context.source().outbox().after(auditedIndex, limits.entriesMax(), limits.bytesMax());
            if (batch.through() <= auditedIndex) {
                throw new SupersededException("the state went back");
            }
            if (batch.after() > Math.max(auditedIndex, snapshotIndex)) {
                throw new SupersededException("the outbox has lost what has happened since the rebuild began");
            }
            write(batch);
        }
    }

    private void write(Outbox.Batch batch) {
        RowChanges changes = RowChanges.of(batch.entries(), snapshotIndex);
        pendingReservations = changes.reservations();
        var gap = new AuditGap(auditedIndex + 1, batch.after(), lastEntryTime);
        SortedMap<String, Long> branches = context.database().inTransaction(handle -> {
            requireCurrent(PositionTable.advanceRebuild(handle, rebuildEpoch, auditedIndex, batch.through()));
            var historyWriter = new HistoryWriter(
                    handle, startPosition.clusterNumber(), context.source().createSealer());
            historyWriter.writeGap(gap);
            historyWriter.write(batch.entries());
            new RowWriter(handle, rebuildEpoch).write(changes);
            return ProjectorContext.findChangedBranches(handle, rebuildEpoch, changes);
        });
        if (!gap.isEmpty()) {
            LOG.warn("event=projection-gap from={} to={}", auditedIndex + 1, batch.after());
        }
        auditedIndex = batch.through();
        if (!batch.entries().isEmpty() && auditedIndex > snapshotIndex) {
            lastEntryTime = batch.entries().getLast().stamp();
        }
        trackChanges(changes);
        context.notifyCommitted(branches);
    }

    private void trackChanges(RowChanges changes) {
        for (RecordTable table : RecordTable.ALL) {
            trackChanges(changes.upserts(table).values());
            changedIds.get(table).addAll(changes.deletions(table));
        }
        firstKeptReservationId = Math.max(firstKeptReservationId, changes.firstKeptReservationId());
    }

    private void trackChanges(Collection<StateRecord> changedRecords) {
        changedRecords.stream()
                .filter(record -> record.number() <= lastIds.of(record))
                .forEach(record -> changedIds.get(RecordTable.of(record)).add(record.number()));
    }

    private void finish() {
        context.database().inTransaction(handle -> {
            requireCurrent(PositionTable.finishRebuild(handle, rebuildEpoch, auditedIndex, lastEntryTime));
            // After an adoption, the index is 0 and the old rows may be another library's.
            if (startPosition.appliedIndex() > 0) {
                AuditEraser.enqueueMissed(handle, startPosition.clusterNumber(), startPosition.epoch(), rebuildEpoch);
            }
            return rebuildEpoch;
        });
        LOG.info(
                "event=projection-rebuilt epoch={} index={} rows={}",
                rebuildEpoch,
                auditedIndex,
                context.counters().rowsRebuilt);
    }

    /** Returns the data needed to diagnose a violation of the exclusion constraint. */
    OverlapDiagnosis overlapDiagnosis() {
        return new OverlapDiagnosis(rebuildEpoch, Optional.of(rebuildEpoch), pendingReservations);
    }

    private static void requireCurrent(boolean isCurrent) {
        if (!isCurrent) {
            throw new SupersededException("somebody else goes on with the rebuild");
        }
    }
}
