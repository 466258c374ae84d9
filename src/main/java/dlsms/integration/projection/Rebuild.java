package dlsms.integration.projection;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.state.LastIds;
import dlsms.core.seat.value.Micros;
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
 * Rewrites all rows as a new epoch, while readers still see the old one. The rows come from a snapshot of the state, in
 * one transaction per chunk. New events are written between chunks, so the outbox only has to retain the events that
 * occur during one chunk. Later chunks skip rows that an event has already written or deleted. So the new epoch is
 * always a subset of the newest state, and finally all of it. One update of the position then switches readers to it.
 *
 * <p>Each transaction checks that this rebuild is still the current one. The next rebuild deletes the rows of an
 * interrupted one. Runs on the projector's thread.
 */
final class Rebuild {

    private static final Logger LOG = LoggerFactory.getLogger(Rebuild.class);

    private final Tools tools;
    private final Position from;

    // The snapshot's rows that later events have changed or deleted. Rows added after the snapshot are tracked only if
    // deleted.
    private final Map<RecordTable, Set<Integer>> touched = new HashMap<>();
    private int reservationsFrom;
    private LastIds lastIds = new LastIds(0, 0, 0, 0);

    private Collection<Reservation> writing = List.of();
    private long building;
    private long floor;
    private long audited;
    private Instant newest = Instant.EPOCH;

    /** @param from the position as last read; the rebuild is abandoned if it has changed since */
    Rebuild(Tools tools, Position from) {
        this.tools = tools;
        this.from = from;
        this.audited = from.audited();
        RecordTable.ALL.forEach(table -> touched.put(table, new HashSet<>()));
    }

    /** @throws Superseded if this rebuild cannot continue, such as after a change of leader */
    void run() {
        begin();
        try (ConsistentView moment = tools.source().moments().get()) {
            floor = moment.applied().position().index();
            lastIds = moment.applied().lastIds();
            newest = Micros.toInstant(moment.applied().stampMicros());
            if (floor < Math.max(from.applied(), from.audited())
                    || !moment.cluster().filter(from.clusterId()::equals).isPresent()) {
                throw new Superseded("the state is not the one that was asked for");
            }
            catchUp();
            write(moment);
        }
        finish();
    }

    private void begin() {
        building = tools.database().inTransaction(handle -> {
            long epoch = Positions.nextEpoch(handle);
            require(Positions.beginRebuild(handle, from, epoch));
            return epoch;
        });
        tools.figures().rebuilds.incrementAndGet();
        tools.figures().rowsRebuilt.set(0);
        LOG.info("event=projection-rebuild-begins epoch={} from={}", building, from.applied());
        boolean more = true;
        while (more) {
            more = tools.database().inTransaction(handle -> {
                require(Positions.holdRebuild(handle, building));
                return Sweep.some(handle, from.epoch(), building, tools.limits().rowsMax());
            });
        }
    }

    private void write(ConsistentView moment) {
        moment.each(tools.limits().rowsMax(), records -> {
            List<StateRecord> untouched = records.stream()
                    .filter(this::isUntouched)
                    .sorted(Comparator.comparing(StateRecord::number))
                    .toList();
            writing = Delta.reservations(untouched);
            chunk(untouched);
        });
    }

    private boolean isUntouched(StateRecord record) {
        boolean dropped = record instanceof Reservation && record.number() < reservationsFrom;
        return !dropped && !touched.get(RecordTable.of(record)).contains(record.number());
    }

    private void chunk(List<StateRecord> rows) {
        if (!tools.source().leads().getAsBoolean()) {
            throw new Superseded("another node leads");
        }
        tools.database().inTransaction(handle -> {
            require(Positions.holdRebuild(handle, building));
            new RowWriter(handle, building).write(rows);
            return building;
        });
        tools.figures().rowsRebuilt.addAndGet(rows.size());
        catchUp();
    }

    private void catchUp() {
        long target = Math.max(floor, tools.source().applied().getAsLong());
        while (audited < target) {
            var limits = tools.limits();
            Outbox.Batch batch = tools.source().outbox().after(audited, limits.entriesMax(), limits.bytesMax());
            if (batch.through() <= audited) {
                throw new Superseded("the state went back");
            }
            if (batch.after() > Math.max(audited, floor)) {
                throw new Superseded("the outbox has lost what has happened since the rebuild began");
            }
            write(batch);
        }
    }

    private void write(Outbox.Batch batch) {
        Delta delta = Delta.of(batch.entries(), floor);
        writing = delta.reservations();
        SortedMap<String, Long> branches = tools.database().inTransaction(handle -> {
            require(Positions.advanceRebuild(handle, building, audited, batch.through()));
            var history =
                    new HistoryWriter(handle, from.cluster(), tools.source().seal());
            if (batch.after() > audited) {
                history.audit(List.of(AuditRow.gap(audited + 1, batch.after(), newest)));
            }
            history.write(batch.entries());
            new RowWriter(handle, building).write(delta);
            return Tools.branches(handle, building, delta);
        });
        if (batch.after() > audited) {
            LOG.warn("event=projection-gap from={} to={}", audited + 1, batch.after());
        }
        audited = batch.through();
        if (!batch.entries().isEmpty() && audited > floor) {
            newest = batch.entries().getLast().stamp();
        }
        remember(delta);
        tools.committed(branches);
    }

    private void remember(Delta delta) {
        for (RecordTable table : RecordTable.ALL) {
            remember(delta.written(table).values());
            touched.get(table).addAll(delta.gone(table));
        }
        reservationsFrom = Math.max(reservationsFrom, delta.reservationsFrom());
    }

    private void remember(Collection<StateRecord> changed) {
        changed.stream()
                .filter(record -> record.number() <= lastIds.of(record))
                .forEach(record -> touched.get(RecordTable.of(record)).add(record.number()));
    }

    private void finish() {
        tools.database().inTransaction(handle -> {
            require(Positions.finishRebuild(handle, building, audited, newest));
            return building;
        });
        LOG.info("event=projection-rebuilt epoch={} index={} rows={}", building, audited, tools.figures().rowsRebuilt);
    }

    /** Returns the data needed to diagnose a violation of the exclusion constraint. */
    Overlap overlap() {
        return new Overlap(building, Optional.of(building), writing);
    }

    private static void require(boolean held) {
        if (!held) {
            throw new Superseded("somebody else goes on with the rebuild");
        }
    }
}
