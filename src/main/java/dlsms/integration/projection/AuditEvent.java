package dlsms.integration.projection;

import com.google.gson.JsonObject;
import dlsms.core.model.Cause;
import dlsms.core.model.Cluster;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Reservation;
import dlsms.core.model.StateRecord;
import dlsms.core.model.value.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An event in audit log format: its name, and the before and after data as JSON. */
record AuditEvent(String name, Optional<String> before, Optional<String> after) {

    static AuditEvent of(LibraryEvent event) {
        return switch (event) {
            case LibraryEvent.Changed(Cause cause, Optional<StateRecord> before, Optional<StateRecord> after) ->
                new AuditEvent(
                        cause.auditName(),
                        before.map(RecordTable::toJson).map(JsonObject::toString),
                        after.map(RecordTable::toJson).map(JsonObject::toString));
            case LibraryEvent.WaiterNotified notified -> ofWaiterNotified(notified);
            case LibraryEvent.ClusterInitialized(Cluster cluster) ->
                new AuditEvent("Founded", Optional.empty(), singleFieldJson("cluster_id", cluster.id()));
            case LibraryEvent.RetentionSet(int before, int days) ->
                new AuditEvent("RetentionSet", singleFieldJson("days", before), singleFieldJson("days", days));
            case LibraryEvent.LevelRaised(Level before, Level level) ->
                new AuditEvent(
                        "LevelRaised",
                        singleFieldJson("level", before.number()),
                        singleFieldJson("level", level.number()));
            case LibraryEvent.TimeSetBack(Instant before, Instant now) ->
                new AuditEvent(
                        "TimeSetBack",
                        singleFieldJson("time", before.toString()),
                        singleFieldJson("time", now.toString()));
            case LibraryEvent.HistoryDropped(List<Reservation> dropped, int firstKeptId) ->
                new AuditEvent(
                        "HistoryDropped", Optional.empty(), singleFieldJson("next_kept_reservation_id", firstKeptId));
            case LibraryEvent.OperationExecuted(String text, String sourceId) -> {
                var json = new JsonObject();
                json.addProperty("text", SqlValues.sanitize(text));
                json.addProperty("source_id", SqlValues.sanitize(sourceId));
                yield new AuditEvent("OperationExecuted", Optional.empty(), Optional.of(json.toString()));
            }
            case NameRetentionEvent.NamesKept(int before, int days) ->
                new AuditEvent("NamesKept", singleFieldJson("days", before), singleFieldJson("days", days));
            case NameRetentionEvent.NamesDropped dropped -> ofNamesDropped(dropped);
            case NameRetentionEvent.TotalsAdded added -> throw new IllegalArgumentException("the outbox has no totals");
            case LibraryEvent.MessagesChanged changed ->
                throw new IllegalArgumentException("the outbox has no changes of messages");
        };
    }

    private static AuditEvent ofNamesDropped(NameRetentionEvent.NamesDropped dropped) {
        var json = new JsonObject();
        json.addProperty("reservations", dropped.reservations().size());
        json.addProperty("waitlist_entries", dropped.waitlist().size());
        return new AuditEvent("NamesDropped", Optional.empty(), Optional.of(json.toString()));
    }

    // Omits the message to the user, which is stored in the notifications table.
    private static AuditEvent ofWaiterNotified(LibraryEvent.WaiterNotified notified) {
        AuditEvent change = of(notified.change());
        JsonObject after = RecordTable.toJson(notified.entry());
        after.addProperty("freed_seat_id", notified.seat().value());
        return new AuditEvent(change.name(), change.before(), Optional.of(after.toString()));
    }

    private static Optional<String> singleFieldJson(String name, Number value) {
        var json = new JsonObject();
        json.addProperty(name, value);
        return Optional.of(json.toString());
    }

    private static Optional<String> singleFieldJson(String name, String value) {
        var json = new JsonObject();
        json.addProperty(name, value);
        return Optional.of(json.toString());
    }
}
