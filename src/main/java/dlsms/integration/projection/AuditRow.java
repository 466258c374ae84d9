package dlsms.integration.projection;

import com.google.gson.JsonObject;
import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Actor;
import dlsms.engine.raft.LogPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One row to be written to the audit log.
 *
 * @param ordinal the event's position within its log entry, from 0
 */
record AuditRow(LogPosition position, int ordinal, Instant time, Actor actor, AuditEvent event) {

    private static final String GAP_EVENT = "Gap";

    /** Returns one row for each event of the entries. */
    static List<AuditRow> of(List<OutboxEntry> entries) {
        var rows = new ArrayList<AuditRow>();
        for (OutboxEntry entry : entries) {
            int ordinal = 0;
            for (var event : entry.events()) {
                rows.add(new AuditRow(entry.position(), ordinal++, entry.stamp(), entry.actor(), AuditEvent.of(event)));
            }
        }
        return rows;
    }

    /** Returns a row which records that the events of the log entries {@code from} to {@code to} are missing. */
    static AuditRow gap(long from, long to, Instant detectedAt) {
        var json = new JsonObject();
        json.addProperty("from", from);
        json.addProperty("to", to);
        return new AuditRow(
                new LogPosition(0, to),
                0,
                detectedAt,
                Actor.SYSTEM,
                new AuditEvent(GAP_EVENT, Optional.empty(), Optional.of(json.toString())));
    }
}
