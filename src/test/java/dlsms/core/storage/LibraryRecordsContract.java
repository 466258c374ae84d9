package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.ChangeCodec;
import dlsms.core.codec.EventCodec;
import dlsms.core.hours.Hours;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.Actor;
import dlsms.core.model.Announcement;
import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.Cause;
import dlsms.core.model.Cluster;
import dlsms.core.model.EmailedEntry;
import dlsms.core.model.HistoryQuery;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.MessageProgress;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Policy;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatAvailability;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LastIds;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.Retention;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.engine.raft.LogPosition;
import dlsms.wire.command.Answer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The contract tests of {@link LibraryRecords}, run against both the in-memory fake and the real store. */
public interface LibraryRecordsContract {

    Instant NOON = Instant.parse("2026-11-02T12:00:00.000001Z");
    User ALICE = new User(new UserId(1), "S1", "Alice", "$2b$12$hash", Role.STUDENT, NOON, AccountDetails.NEW);
    Seat SEAT =
            new Seat(new SeatId(1), "Main Library", "Silent Study Zone", true, false, false, "", SeatDetails.DEFAULT);
    Cluster CLUSTER = new Cluster("c1", "a secret".getBytes());

    LastIds LAST_IDS = new LastIds(10, 20, 30, 40);

    /** Returns the store under test, the same instance throughout a test. */
    LibraryRecords records();

    /** Returns the store as it is after a restart. */
    LibraryRecords reopened();

    @Test
    default void changesOfAvailabilityAreFoundBySubjectInOrder() {
        var day = new Slot(Instant.EPOCH, Instant.EPOCH.plusSeconds(86_400));
        var hours = new OpeningHours(1, new Scope("Main", "Hall"), Optional.empty(), Hours.NONE);
        var seat = new SeatAvailability("Hall", true, List.of(day), List.of(day, day));
        List<AvailabilityChange> changes = List.of(
                new AvailabilityChange(0, 1, 0, day.start(), new AvailabilityChange.RecordingStarted()),
                new AvailabilityChange(0, 2, 0, day.end(), new AvailabilityChange.HoursChanged(hours)),
                new AvailabilityChange(0, 2, 1, day.end(), new AvailabilityChange.DaysImported("Main", List.of(day))),
                new AvailabilityChange(1, 3, 0, day.end(), new AvailabilityChange.SeatAdded()),
                new AvailabilityChange(1, 256, 0, day.end(), new AvailabilityChange.SeatChanged(seat)));

        records()
                .write(new StateChange(
                        applied(256),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        changes,
                        Map.of(),
                        Map.of(),
                        List.of(),
                        1));

        assertThat(records().availabilityChanges(0)).isEqualTo(changes.subList(0, 3));
        assertThat(records().availabilityChanges(1)).isEqualTo(changes.subList(3, 5));
        assertThat(records().availabilityChanges(2)).isEmpty();
    }

    @Test
    default void freshRecordsAreEmpty() {
        var state = new LibraryState(Policy.DEFAULT);
        assertThat(records().load(state)).isEqualTo(AppliedState.NONE);
        assertThat(state.hash()).isEqualTo(new LibraryState(Policy.DEFAULT).hash());
    }

    @Test
    default void loadedStateMatchesTheAppliedEvents() {
        var waiting = new WaitlistEntry(
                new WaitlistId(1),
                ALICE.id(),
                Optional.of(SEAT.id()),
                "Main Library",
                Optional.of(Instant.EPOCH),
                Optional.empty(),
                NOON,
                Optional.empty(),
                Optional.empty(),
                "");
        List<LibraryEvent> events = List.of(
                new LibraryEvent.ClusterInitialized(CLUSTER),
                ChangeCodec.only(Cause.USER_REGISTERED, ALICE),
                ChangeCodec.only(Cause.SEAT_ADDED, SEAT),
                ChangeCodec.only(Cause.RESERVED, reservation(1)),
                ChangeCodec.only(Cause.CHECKED_IN, reservation(1).checkedInAt(NOON)),
                ChangeCodec.only(Cause.RESERVED, reservation(2)),
                ChangeCodec.only(Cause.WAITLIST_JOINED, waiting),
                new LibraryEvent.OperationExecuted("probe", "here"));
        records().write(change(1, events));
        assertLoadsAs(events, 1);
    }

    @Test
    default void cancelledAndMissedReservationsMoveToHistory() {
        var reserved = new ArrayList<LibraryEvent>(
                List.of(ChangeCodec.only(Cause.USER_REGISTERED, ALICE), ChangeCodec.only(Cause.SEAT_ADDED, SEAT)));
        for (int number = 1; number <= 5; number++) {
            reserved.add(ChangeCodec.only(Cause.RESERVED, reservation(number)));
        }
        records().write(change(1, reserved));
        List<LibraryEvent> ended = List.of(
                ChangeCodec.only(Cause.CANCELLED, ended(1, Reservation.Status.CANCELLED)),
                ChangeCodec.only(Cause.NO_SHOW, ended(3, Reservation.Status.NO_SHOW)),
                ChangeCodec.only(Cause.COMPLETED, ended(4, Reservation.Status.COMPLETED)));
        records().write(change(2, ended));
        reserved.addAll(ended);
        assertLoadsAs(reserved, 2);
        var reopened = reopened();
        assertThat(reopened.past(new ReservationId(1))).contains(ended(1, Reservation.Status.CANCELLED));
        assertThat(reopened.past(new ReservationId(2))).isEmpty();
        assertThat(reopened.past(new ReservationId(4))).isEmpty();
        assertThat(reopened.past(new ReservationId(-1))).isEmpty();
        assertThat(reopened.pastOf(ALICE.id(), 10))
                .containsExactly(ended(3, Reservation.Status.NO_SHOW), ended(1, Reservation.Status.CANCELLED));
        assertThat(reopened.pastOf(ALICE.id(), 1)).containsExactly(ended(3, Reservation.Status.NO_SHOW));
        assertThat(reopened.pastOf(new UserId(2), 10)).isEmpty();
        assertThat(reopened.pastOf(new UserId(0), 10)).isEmpty();
    }

    @Test
    default void searchByPeriodFindsWhatEndedSinceTheLastSearch() {
        Reservation late = ended(500, Reservation.Status.CANCELLED);
        records().write(change(1, List.of(ChangeCodec.only(Cause.CANCELLED, ended(1, Reservation.Status.CANCELLED)))));
        assertThat(searchFor(late, records())).isEmpty();

        records().write(change(2, List.of(ChangeCodec.only(Cause.CANCELLED, late))));

        assertThat(searchFor(late, records())).containsExactly(late);
        assertThat(searchFor(late, reopened())).containsExactly(late);
    }

    @Test
    default void messagesStayUntilTheyAreSent() {
        var progress = new MessageProgress(new NoticeId(7, 1), NOON, 12, 3);
        var first = message("5-1-mail").withFailedAttempt(NOON.plusSeconds(60), "greylisted");
        var added = new LibraryEvent.MessagesChanged(
                Optional.of(progress), List.of(first, message("6-1-mail"), message("7-1-phone")), List.of());
        var sent = new LibraryEvent.MessagesChanged(Optional.empty(), List.of(), List.of("6-1-mail"));
        records().write(new StateChange(applied(1), List.of(), List.of(), List.of(added), List.of(), List.of(), 2));
        records().write(new StateChange(applied(2), List.of(), List.of(), List.of(sent), List.of(), List.of(), 3));
        var state = new LibraryState(Policy.DEFAULT);
        reopened().load(state);
        assertThat(state.messages().all()).containsExactly(first, message("7-1-phone"));
        assertThat(state.messages().progress()).contains(progress);
    }

    @Test
    default void emailedEntriesStayUntilTheyAreRemoved() {
        var kept = new EmailedEntry(new EmailedEntry.Key(ALICE.id(), new ReservationId(11)), NOON);
        var removed = new EmailedEntry(new EmailedEntry.Key(ALICE.id(), new ReservationId(1)), NOON);
        var events = List.of(
                LibraryEvent.MessagesChanged.ofEmailedEntries(List.of(kept, removed), List.of()),
                LibraryEvent.MessagesChanged.ofEmailedEntries(List.of(), List.of(removed.key())));
        records().write(new StateChange(applied(1), List.of(), List.of(), events, List.of(), List.of(), 2));
        var state = new LibraryState(Policy.DEFAULT);
        reopened().load(state);
        assertThat(state.messages().emailedEntries().all()).containsExactly(kept);
    }

    @Test
    default void newAnnouncementReplacesTheOldest() {
        var part = new Announcement.Part(7, NOON, "No heating", List.of(ALICE.id(), new UserId(5_000)));
        List<Announcement> all = IntStream.rangeClosed(0, Announcement.ANNOUNCEMENTS_MAX)
                .mapToObj(number -> Announcement.of(number, part))
                .toList();
        var event = new LibraryEvent.MessagesChanged(Optional.empty(), List.of(), List.of(), Optional.empty(), all);
        records().write(new StateChange(applied(1), List.of(), List.of(), List.of(event), List.of(), List.of(), 2));
        var state = new LibraryState(Policy.DEFAULT);
        reopened().load(state);
        assertThat(state.messages().announcements())
                .isEqualTo(all.subList(1, all.size()).reversed());
    }

    static QueuedMessage message(String id) {
        var notice = new PersonalNotice(
                new NoticeId(7, 1),
                ALICE.id(),
                PersonalNotice.Kind.CANCELLED,
                NOON,
                Optional.of(reservation(3)),
                Optional.of(SEAT.id()),
                Optional.of(NOON.plusSeconds(5)),
                Optional.of(NOON.minusSeconds(5)),
                "Paint",
                Optional.of(new Slot(NOON, NOON.plusSeconds(60))),
                Optional.empty());
        return new QueuedMessage(id, MessageChannel.MAIL, "", notice, NOON.plusSeconds(3_600));
    }

    @Test
    default void completedReservationMovesToHistoryWhenEvicted() {
        Reservation completed = ended(1, Reservation.Status.COMPLETED);
        records()
                .write(change(
                        1,
                        List.of(
                                ChangeCodec.only(Cause.RESERVED, reservation(1)),
                                ChangeCodec.only(Cause.COMPLETED, completed))));
        records().write(new StateChange(applied(2), List.of(), List.of(completed), List.of(), 3));
        var state = new LibraryState(Policy.DEFAULT);
        var reopened = reopened();
        reopened.load(state);
        assertThat(state.liveReservationCount()).isZero();
        assertThat(reopened.past(completed.id())).contains(completed);
    }

    @Test
    default void deletingHistoryRemovesOnlyTheListedReservations() {
        var reserved = new ArrayList<LibraryEvent>(
                List.of(ChangeCodec.only(Cause.USER_REGISTERED, ALICE), ChangeCodec.only(Cause.SEAT_ADDED, SEAT)));
        for (int number = 1; number <= 3; number++) {
            reserved.add(ChangeCodec.only(Cause.RESERVED, reservation(number)));
        }
        Reservation cancelled = ended(1, Reservation.Status.CANCELLED);
        Reservation completed = ended(2, Reservation.Status.COMPLETED);
        Reservation kept = ended(3, Reservation.Status.NO_SHOW);
        records().write(change(1, reserved));
        records()
                .write(change(
                        2,
                        List.of(
                                ChangeCodec.only(Cause.CANCELLED, cancelled),
                                ChangeCodec.only(Cause.COMPLETED, completed),
                                ChangeCodec.only(Cause.NO_SHOW, kept))));
        List<LibraryEvent> dropped = List.of(
                new LibraryEvent.RetentionSet(0, 30),
                new LibraryEvent.HistoryDropped(List.of(cancelled, completed), 3));
        var applied = new AppliedState(new LogPosition(1, 3), 3, 3, LAST_IDS, new Retention(30, 3));
        StateChange plain = change(3, dropped);
        records().write(new StateChange(applied, plain.events(), List.of(), List.of(), 4));

        var reopened = reopened();
        var state = new LibraryState(Policy.DEFAULT);
        assertThat(reopened.load(state)).isEqualTo(applied);
        assertThat(state.retention()).isEqualTo(new Retention(30, 3));
        assertThat(state.liveReservationCount()).isZero();
        assertThat(reopened.past(cancelled.id())).isEmpty();
        assertThat(reopened.past(completed.id())).isEmpty();
        assertThat(reopened.pastOf(ALICE.id(), 10)).containsExactly(kept);
    }

    @Test
    default void leavingTheWaitlistRemovesTheStoredEntry() {
        var entry = new WaitlistEntry(
                new WaitlistId(1),
                ALICE.id(),
                Optional.empty(),
                "Main",
                Optional.empty(),
                Optional.empty(),
                NOON,
                Optional.empty(),
                Optional.empty(),
                "");
        var notified = entry.withNotifiedAt(NOON);
        records()
                .write(change(
                        1,
                        List.of(
                                ChangeCodec.only(Cause.WAITLIST_JOINED, entry),
                                LibraryEvent.WaiterNotified.of(entry, notified, SEAT.id(), "free"))));
        var state = new LibraryState(Policy.DEFAULT);
        reopened().load(state);
        assertThat(state.waitlistEntry(entry.id())).contains(notified);
        records().write(change(2, List.of(ChangeCodec.only(Cause.WAITLIST_LEFT, notified))));
        state = new LibraryState(Policy.DEFAULT);
        reopened().load(state);
        assertThat(state.waitlistEntry(entry.id())).isEmpty();
    }

    @Test
    default void requestsAreFoundByIndexAndLoadedOldestFirst() {
        records().write(new StateChange(applied(9), List.of(), List.of(), List.of(request(3), request(9)), 3));
        var loaded = new ArrayList<List<Long>>();
        var reopened = reopened();
        reopened.loadRequests((hash, index, stamp) -> loaded.add(List.of((long) hash, index, stamp)));
        assertThat(loaded).containsExactly(List.of(-3L, 3L, 3_000L), List.of(-9L, 9L, 9_000L));
        assertThat(reopened.readRequest(4)).isEmpty();
        RememberedRequest found = reopened.readRequest(9).orElseThrow();
        assertThat(found.requestId()).isEqualTo("r9");
        assertThat(found.actor()).isEqualTo(ALICE.id());
        assertThat(found.idHash()).isEqualTo(-9);
        assertThat(found.stampMicros()).isEqualTo(9_000);
        assertThat(Arrays.equals(found.answer(), request(9).answer())).isTrue();
        assertThat(Arrays.equals(found.commandHash(), new byte[] {9, 1})).isTrue();
    }

    private void assertLoadsAs(List<LibraryEvent> events, long index) {
        var expected = new LibraryState(Policy.DEFAULT);
        events.forEach(expected::apply);
        expected.restore(LAST_IDS);
        var state = new LibraryState(Policy.DEFAULT);
        assertThat(reopened().load(state)).isEqualTo(applied(index));
        assertThat(state.hash()).isEqualTo(expected.hash());
        assertThat(state.cluster()).isEqualTo(expected.cluster());
        assertThat(state.lastIds()).isEqualTo(LAST_IDS);
    }

    static RememberedRequest request(int index) {
        return new RememberedRequest(
                ALICE.id(),
                "r" + index,
                -index,
                new byte[] {(byte) index, 1},
                Answer.newBuilder().setIndex(1 + index % 100).build().toByteArray(),
                new LogPosition(1, index),
                1_000L * index);
    }

    static Reservation reservation(int number) {
        Instant start = NOON.plus(Duration.ofHours(number));
        return new Reservation(
                new ReservationId(number),
                ALICE.id(),
                SEAT.id(),
                new Slot(start, start.plus(Duration.ofMinutes(30))),
                Reservation.Status.CONFIRMED,
                NOON,
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT);
    }

    private static List<Reservation> searchFor(Reservation wanted, LibraryRecords records) {
        List<Reservation> found = new ArrayList<>();
        records.history()
                .search(new HistoryQuery(Set.of(wanted.seat()), wanted.slot(), Instant.MIN, 2_500, 10), found::add);
        return found;
    }

    private static Reservation ended(int number, Reservation.Status status) {
        return reservation(number).with(status);
    }

    static StateChange change(long index, List<LibraryEvent> events) {
        var record = EventCodec.encode(new LogPosition(1, index), 7, Actor.SYSTEM, events);
        var entry = StateChange.EntryEvents.of(events, record);
        return new StateChange(applied(index), List.of(entry), List.of(), List.of(), index + 1);
    }

    private static AppliedState applied(long index) {
        return new AppliedState(new LogPosition(1, index), 1_000 * index, -index, LAST_IDS);
    }
}
