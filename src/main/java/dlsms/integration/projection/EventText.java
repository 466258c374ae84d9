package dlsms.integration.projection;

import com.google.gson.JsonObject;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Cluster;
import dlsms.core.seat.NamesEvent;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.value.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An event in audit log format: its name, and the before and after data as JSON. */
record EventText(String name, Optional<String> before, Optional<String> after) {

    static EventText of(SeatEvent event) {
        return switch (event) {
            case SeatEvent.Changed(Cause cause, Optional<StateRecord> before, Optional<StateRecord> after) ->
                new EventText(
                        cause.label(),
                        before.map(RecordTable::json).map(JsonObject::toString),
                        after.map(RecordTable::json).map(JsonObject::toString));
            case SeatEvent.WaiterNotified notified -> notified(notified);
            case SeatEvent.ClusterInitialized(Cluster cluster) ->
                new EventText("Founded", Optional.empty(), json("cluster_id", cluster.id()));
            case SeatEvent.RetentionSet(int before, int days) ->
                new EventText("RetentionSet", json("days", before), json("days", days));
            case SeatEvent.LevelRaised(Level before, Level level) ->
                new EventText("LevelRaised", json("level", before.number()), json("level", level.number()));
            case SeatEvent.TimeSetBack(Instant before, Instant now) ->
                new EventText("TimeSetBack", json("time", before.toString()), json("time", now.toString()));
            case SeatEvent.HistoryDropped(List<Reservation> dropped, int next) ->
                new EventText("HistoryDropped", Optional.empty(), json("next_kept_reservation_id", next));
            case SeatEvent.OperationExecuted(String text, String sourceId) -> {
                var json = new JsonObject();
                json.addProperty("text", Cells.text(text));
                json.addProperty("source_id", Cells.text(sourceId));
                yield new EventText("OperationExecuted", Optional.empty(), Optional.of(json.toString()));
            }
            case NamesEvent.NamesKept(int before, int days) ->
                new EventText("NamesKept", json("days", before), json("days", days));
            case NamesEvent.NamesDropped dropped -> dropped(dropped);
            case NamesEvent.TotalsAdded added -> throw new IllegalArgumentException("the outbox has no totals");
            case SeatEvent.MessagesChanged changed ->
                throw new IllegalArgumentException("the outbox has no changes of messages");
        };
    }

    private static EventText dropped(NamesEvent.NamesDropped dropped) {
        var json = new JsonObject();
        json.addProperty("reservations", dropped.reservations().size());
        json.addProperty("waitlist_entries", dropped.waitlist().size());
        return new EventText("NamesDropped", Optional.empty(), Optional.of(json.toString()));
    }

    // Omits the message to the user, which is stored in the notifications table.
    private static EventText notified(SeatEvent.WaiterNotified notified) {
        EventText change = of(notified.change());
        JsonObject after = RecordTable.json(notified.entry());
        after.addProperty("freed_seat_id", notified.seat().value());
        return new EventText(change.name(), change.before(), Optional.of(after.toString()));
    }

    private static Optional<String> json(String name, Number value) {
        var json = new JsonObject();
        json.addProperty(name, value);
        return Optional.of(json.toString());
    }

    private static Optional<String> json(String name, String value) {
        var json = new JsonObject();
        json.addProperty(name, value);
        return Optional.of(json.toString());
    }
}
