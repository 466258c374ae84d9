package dlsms.core.codec;

import dlsms.core.model.Actor;
import dlsms.core.model.Cluster;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Reservation;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.SeatId;
import dlsms.engine.raft.LogPosition;
import dlsms.wire.command.ClusterRecord;
import dlsms.wire.command.Event;
import dlsms.wire.command.EventsRecord;
import dlsms.wire.command.HistoryDropped;
import dlsms.wire.command.LevelRaised;
import dlsms.wire.command.Operation;
import dlsms.wire.command.RetentionSet;
import dlsms.wire.command.TimeSetBack;
import dlsms.wire.command.WaiterNotified;
import java.time.Instant;
import java.util.List;

/**
 * Encodes and decodes the events in the outbox. The token secret, password hashes and deleted reservations are left
 * out. Thread-safe.
 */
public final class EventCodec {

    private EventCodec() {}

    /** Encodes the events of one log entry. */
    public static EventsRecord encode(LogPosition position, long stampMicros, Actor actor, List<LibraryEvent> events) {
        var record = EventsRecord.newBuilder()
                .setIndex(position.index())
                .setTerm(position.term())
                .setStamp(stampMicros)
                .setActor(ValueCodec.encode(actor));
        events.forEach(event -> record.addEvents(encode(event)));
        return record.build();
    }

    private static Event encode(LibraryEvent event) {
        var kind = Event.newBuilder();
        switch (event) {
            case LibraryEvent.ClusterInitialized(Cluster cluster) ->
                kind.setFounded(ClusterRecord.newBuilder().setClusterId(cluster.id()));
            case LibraryEvent.Changed changed -> ChangeCodec.put(kind, changed);
            case LibraryEvent.WaiterNotified notified ->
                kind.setWaiterNotified(WaiterNotified.newBuilder()
                        .setEntry(WaitlistCodec.encode(notified.entry()))
                        .setSeatId(notified.seat().value())
                        .setMessage(notified.message()));
            case LibraryEvent.RetentionSet(int before, int days) ->
                kind.setRetentionSet(
                        RetentionSet.newBuilder().setDaysBefore(before).setDays(days));
            case LibraryEvent.HistoryDropped(List<Reservation> dropped, int next) ->
                kind.setHistoryDropped(HistoryDropped.newBuilder()
                        .addAllReservationIds(
                                dropped.stream().map(Reservation::number).toList())
                        .setNext(next));
            case LibraryEvent.TimeSetBack(Instant before, Instant now) ->
                kind.setTimeSetBack(
                        TimeSetBack.newBuilder().setBefore(Micros.of(before)).setNow(Micros.of(now)));
            case LibraryEvent.LevelRaised(Level before, Level level) ->
                kind.setLevelRaised(
                        LevelRaised.newBuilder().setBefore(before.number()).setLevel(level.number()));
            case NameRetentionEvent names -> NameRetentionCodec.put(kind, names);
            case LibraryEvent.MessagesChanged changed ->
                throw new IllegalArgumentException("the outbox has no changes of messages");
            case LibraryEvent.OperationExecuted(String text, String sourceId) ->
                kind.setOperationExecuted(Operation.newBuilder().setText(text).setSourceId(sourceId));
        }
        return kind.build();
    }

    /**
     * Decodes the events of one log entry. Data that the outbox omits is missing from the result: password hashes and
     * the token secret are empty, and an event about deleted history doesn't list the deleted reservations. Such an
     * event has only the reservation number at which the remaining history begins.
     *
     * @throws CorruptDataException if an event is unknown to this release
     */
    public static OutboxEntry decode(EventsRecord record) {
        return new OutboxEntry(
                new LogPosition(record.getTerm(), record.getIndex()),
                Micros.toInstant(record.getStamp()),
                ValueCodec.decode(record.getActor()),
                record.getEventsList().stream().map(EventCodec::decode).toList());
    }

    private static LibraryEvent decode(Event event) {
        return switch (event.getKindCase()) {
            case FOUNDED -> new LibraryEvent.ClusterInitialized(ValueCodec.decode(event.getFounded()));
            case WAITER_NOTIFIED -> decode(event.getWaiterNotified());
            case RETENTION_SET ->
                new LibraryEvent.RetentionSet(
                        event.getRetentionSet().getDaysBefore(),
                        event.getRetentionSet().getDays());
            case HISTORY_DROPPED ->
                new LibraryEvent.HistoryDropped(
                        List.of(), event.getHistoryDropped().getNext());
            case LEVEL_RAISED ->
                new LibraryEvent.LevelRaised(
                        LevelCodec.decode(event.getLevelRaised().getBefore()),
                        LevelCodec.decode(event.getLevelRaised().getLevel()));
            case TIME_SET_BACK ->
                new LibraryEvent.TimeSetBack(
                        Micros.toInstant(event.getTimeSetBack().getBefore()),
                        Micros.toInstant(event.getTimeSetBack().getNow()));
            case OPERATION_EXECUTED ->
                new LibraryEvent.OperationExecuted(
                        event.getOperationExecuted().getText(),
                        event.getOperationExecuted().getSourceId());
            case NAMES_KEPT, NAMES_DROPPED -> NameRetentionCodec.decode(event);
            case KIND_NOT_SET -> throw new CorruptDataException("an event in the outbox is of no known kind");
            default -> ChangeCodec.decode(event);
        };
    }

    private static LibraryEvent decode(WaiterNotified notified) {
        WaitlistEntry entry = WaitlistCodec.decode(notified.getEntry());
        return LibraryEvent.WaiterNotified.of(
                entry.asWaiting(), entry, new SeatId(notified.getSeatId()), notified.getMessage());
    }
}
