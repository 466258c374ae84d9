package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.codec.ChangeCodec;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.EventCodec;
import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.Cluster;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.engine.raft.LogPosition;
import dlsms.wire.command.Event;
import dlsms.wire.command.EventsRecord;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that events survive encoding for the outbox, except for the data that is deliberately omitted. */
class EventCodecTest {

    private static final LogPosition POSITION = new LogPosition(3, 7);
    private static final Instant NOON = LibraryRecordsContract.NOON;
    private static final Actor ALICE = new Actor(new UserId(1), Role.STUDENT, "S1");
    private static final WaitlistEntry FOR_A_SEAT = new WaitlistEntry(
            new WaitlistId(4),
            new UserId(1),
            Optional.of(new SeatId(9)),
            "Main",
            Optional.of(NOON),
            Optional.empty(),
            NOON,
            Optional.empty(),
            Optional.empty(),
            "");
    private static final WaitlistEntry FOR_A_BRANCH = new WaitlistEntry(
            new WaitlistId(5),
            new UserId(1),
            Optional.empty(),
            "Main",
            Optional.empty(),
            Optional.empty(),
            NOON,
            Optional.of(NOON.plusSeconds(1)),
            Optional.empty(),
            "");

    /** Returns one event of each type, without any data that the encoding omits. */
    private static List<LibraryEvent> events() {
        Reservation reserved = LibraryRecordsContract.reservation(1);
        var events = new ArrayList<LibraryEvent>(List.of(
                new LibraryEvent.ClusterInitialized(new Cluster("c1", new byte[0])),
                ChangeCodec.only(
                        Cause.USER_REGISTERED,
                        new User(new UserId(1), "S1", "Alice", "", Role.STAFF, NOON, AccountDetails.NEW)),
                ChangeCodec.only(Cause.SEAT_ADDED, LibraryRecordsContract.SEAT),
                ChangeCodec.only(Cause.RESERVED, reserved),
                ChangeCodec.only(Cause.CHECKED_IN, reserved.checkedInAt(NOON)),
                ChangeCodec.only(Cause.CANCELLED, reserved.with(Reservation.Status.CANCELLED)),
                ChangeCodec.only(Cause.NO_SHOW, reserved.with(Reservation.Status.NO_SHOW)),
                ChangeCodec.only(Cause.COMPLETED, reserved.checkedInAt(NOON).with(Reservation.Status.COMPLETED)),
                ChangeCodec.only(Cause.WAITLIST_JOINED, FOR_A_SEAT),
                ChangeCodec.only(Cause.WAITLIST_LEFT, FOR_A_BRANCH),
                LibraryEvent.WaiterNotified.of(FOR_A_BRANCH.asWaiting(), FOR_A_BRANCH, new SeatId(2), "free"),
                new LibraryEvent.RetentionSet(7, 30),
                new LibraryEvent.HistoryDropped(List.of(), 12),
                new NameRetentionEvent.NamesKept(0, 30),
                new NameRetentionEvent.NamesDropped(NOON, List.of(reserved.id()), List.of(FOR_A_SEAT.id()), List.of()),
                new LibraryEvent.LevelRaised(Level.ZERO, Level.ONE),
                new LibraryEvent.TimeSetBack(
                        Instant.parse("2026-02-03T11:00:00Z"), Instant.parse("2026-02-03T10:00:00.000001Z")),
                new LibraryEvent.OperationExecuted("probe", "n1")));
        // All newer causes share one encoding.
        Stream.of(Cause.values())
                .filter(cause -> causes(events).noneMatch(cause::equals))
                .map(cause -> LibraryEvent.Changed.updated(cause, reserved, reserved.checkedInAt(NOON)))
                .toList()
                .forEach(events::add);
        return events;
    }

    private static Stream<Cause> causes(List<LibraryEvent> events) {
        return events.stream().flatMap(event -> event.recordChange().stream()).map(LibraryEvent.Changed::cause);
    }

    private static OutboxEntry roundTrip(LibraryEvent event) throws Exception {
        byte[] encoded =
                EventCodec.encode(POSITION, 1_234_567, ALICE, List.of(event)).toByteArray();
        return EventCodec.decode(EventsRecord.parseFrom(encoded));
    }

    @Test
    void everyEventTypeSurvivesARoundTrip() throws Exception {
        for (LibraryEvent event : events()) {
            assertThat(roundTrip(event))
                    .isEqualTo(
                            new OutboxEntry(POSITION, Instant.EPOCH.plusNanos(1_234_567_000), ALICE, List.of(event)));
        }
        assertThat(events().stream().map(Object::getClass).distinct().toList())
                .containsExactlyInAnyOrderElementsOf(Stream.of(LibraryEvent.class.getPermittedSubclasses())
                        .flatMap(type -> type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.of(type))
                        // These two event types are never written to the outbox.
                        .filter(type -> type != LibraryEvent.MessagesChanged.class
                                && type != NameRetentionEvent.TotalsAdded.class)
                        .toList());
        assertThat(causes(events())).containsExactlyInAnyOrder(Cause.values());
    }

    @Test
    void eventsOfAnEntryKeepTheirOrder() throws Exception {
        byte[] encoded = EventCodec.encode(POSITION, 0, Actor.SYSTEM, events()).toByteArray();
        assertThat(EventCodec.decode(EventsRecord.parseFrom(encoded)).events()).isEqualTo(events());
    }

    @Test
    void secretsAndDeletedReservationsAreNotEncoded() throws Exception {
        assertThat(roundTrip(new LibraryEvent.ClusterInitialized(LibraryRecordsContract.CLUSTER))
                        .events())
                .containsExactly(new LibraryEvent.ClusterInitialized(new Cluster("c1", new byte[0])));
        var user = new User(new UserId(2), "S2", "Bob", "$2b$12$hash", Role.STUDENT, NOON, AccountDetails.NEW);
        List<LibraryEvent> events = List.of(ChangeCodec.only(Cause.USER_REGISTERED, user), dropped());
        byte[] encoded = EventCodec.encode(POSITION, 0, ALICE, events).toByteArray();
        assertThat(new String(encoded, StandardCharsets.ISO_8859_1)).doesNotContain("$2b");
        assertThat(EventCodec.decode(EventsRecord.parseFrom(encoded)).events())
                .containsExactly(
                        ChangeCodec.only(
                                Cause.USER_REGISTERED,
                                new User(new UserId(2), "S2", "Bob", "", Role.STUDENT, NOON, AccountDetails.NEW)),
                        new LibraryEvent.HistoryDropped(List.of(), 3));
    }

    private static LibraryEvent dropped() {
        return new LibraryEvent.HistoryDropped(List.of(LibraryRecordsContract.reservation(2)), 3);
    }

    @Test
    void unknownEventTypeIsRejected() {
        var record = EventsRecord.newBuilder().addEvents(Event.getDefaultInstance());
        assertThatThrownBy(() -> EventCodec.decode(record.build()))
                .isInstanceOf(CorruptDataException.class)
                .hasMessageContaining("no known kind");
    }
}
