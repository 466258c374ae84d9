package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.EmailedEntry;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import dlsms.feature.messages.mail.CalendarApp;
import dlsms.feature.messages.mail.CalendarUpdate;
import dlsms.feature.messages.text.MessageContent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Ann and her guest Ben are emailed a meeting's calendar entry, and then turn off all messages. After each change,
 * their calendars must agree with the state. The clock starts at 08:00.
 */
class EmailedEntriesTest {

    private static final String NO_MESSAGES = "offers:none reminders:none changes:none reservations:none";

    private final Campus campus = new Campus();
    private final Mailbox mailbox = new Mailbox(campus);
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Slot morning = campus.from("10:00", "12:00");
    private final Map<UserId, CalendarApp> calendars = Map.of(ann.id(), new CalendarApp(), ben.id(), new CalendarApp());
    private final List<Slot> namedPeriods = new ArrayList<>();

    EmailedEntriesTest() {
        mailbox.setListener(this::putIntoCalendar);
    }

    @Test
    void followsOwnMovesChangesCancellationsAndUndos() {
        Reservation room = emailedMeeting();

        Reservation moved = accepted(step(() -> ann.moves(room, OTHER_ROOM)));
        step(() -> ann.changesEnd(moved, campus.at("13:00")));
        step(() -> ann.changesEnd(moved, campus.at("11:00")));
        step(() -> ann.cancels(moved));
        Reservation restored = accepted(step(() -> ann.undoes(moved)));
        step(() -> ann.does(new LibraryCommand.Move(
                restored.id(), ROOM, Optional.empty(), Optional.of(campus.from("14:00", "15:00")))));
    }

    @Test
    void followsTheUndoOfAMove() {
        Reservation room = emailedMeeting();
        step(() -> ann.moves(room, OTHER_ROOM));

        step(() -> ann.undoes(room));
    }

    @Test
    void followsAnEarlyCheckOutAndItsUndo() {
        Reservation room = meetingInProgress();
        campus.waitsUntil("10:45");

        step(() -> ann.checksOut(room));
        assertThat(mailbox.text(ben, Kind.CALENDAR_UPDATE)).contains("has ended", "10:00 – 12:00", "at 10:45");
        step(() -> ann.undoes(room));
    }

    @Test
    void stayThatEndsAtOnceIsRemovedWithThePeriodThatItHad() {
        Reservation room = meetingInProgress();

        step(() -> ann.checksOut(room));

        assertThat(calendars.get(ann.id()).entries()).isEmpty();
        assertThat(namedPeriods).containsOnly(morning);
    }

    @Test
    void closureRemovesAStayWithThePeriodThatItHad() {
        meetingInProgress();

        step(() -> closeRoom(LibraryCommand.WhenReserved.CANCEL));

        assertThat(namedPeriods).containsOnly(morning);
    }

    @Test
    void followsStaffAndClosures() {
        Reservation room = emailedMeeting();

        step(() -> campus.library.does(new LibraryCommand.ChangeEnd(room.id(), campus.at("11:00"))));
        step(() -> closeRoom(LibraryCommand.WhenReserved.MOVE));
        step(() -> campus.library.does(
                new LibraryCommand.Cancel(campus.open(ann).getFirst().id())));
    }

    @Test
    void followsARenamedSeat() {
        emailedMeeting();
        ben.reserves(DESK, campus.from("14:00", "15:00"));
        int count = mailbox.emails.size();
        campus.waitsUntil("08:01");

        campus.changes(ROOM, SeatChange.builder().label("Oak").build());
        campus.changes(DESK, SeatChange.builder().label("Elm").build());

        assertThat(mailbox.emails).as("the desk was never emailed").hasSize(count + 2);
        assertThat(calendars.values())
                .allSatisfy(calendar -> assertThat(calendar.entries())
                        .singleElement()
                        .matches(entry -> entry.title().startsWith("Room Oak")));
    }

    @Test
    void followsARenamedArea() {
        emailedMeeting();
        campus.waitsUntil("08:01");
        Scope area = Scope.of(campus.library.state.seat(ROOM).orElseThrow());
        var name = new PlaceDetails.Change(Optional.of("Annex"), Optional.empty(), Optional.empty(), Optional.empty());

        campus.library.does(new LibraryCommand.ChangePlace(area, name));

        assertThat(calendars.values())
                .allSatisfy(calendar -> assertThat(calendar.entries())
                        .singleElement()
                        .matches(entry -> entry.title().contains("Annex")));
    }

    @Test
    void translatedNameIsSentOnlyToThoseWhoReadThatLanguage() {
        emailedMeeting();
        campus.library.does(new LibraryCommand.ChangeUser(
                ben.id(), UserChange.NONE.with(ProfileField.LANGUAGE, Optional.of("de"))));
        campus.waitsUntil("08:01");
        Scope area = Scope.of(campus.library.state.seat(ROOM).orElseThrow());
        var names = new PlaceDetails.Change(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty())
                .with(new TreeMap<>(Map.of("de", "Lesesaal")));

        campus.library.does(new LibraryCommand.ChangePlace(area, names));

        assertThat(mailbox.of(ann, Kind.CALENDAR_UPDATE)).isEmpty();
        assertThat(calendars.get(ben.id()).entries())
                .singleElement()
                .matches(entry -> entry.title().contains("Lesesaal"));
    }

    @Test
    void followsANoShow() {
        emailedMeeting();

        campus.waitsUntil("10:15");

        assertCalendarsAreRight();
        assertThat(calendars.get(ben.id()).entries()).isEmpty();
    }

    @Test
    void followsABreakThatLastsTooLong() {
        campus.sets("{away_minutes: 30}");
        ann.stepsAway(meetingInProgress());

        campus.waitsUntil("10:30");

        assertCalendarsAreRight();
    }

    @Test
    void followsAGuestWhoDeclinesConfirmsAgainAndIsRemoved() {
        campus.sets("{confirmations_min: 1}");
        Reservation room = emailedMeeting();

        step(() -> ben.declines(room));
        step(() -> ben.confirms(room));
        step(() -> ann.comesWith(room, 0, campus.cem));
    }

    @Test
    void blockedGuestIsNotToldThatHeHasDeclined() {
        emailedMeeting();
        var block = UserChange.NONE.withBlocked(Optional.of(true));

        step(() -> campus.library.does(new LibraryCommand.ChangeUser(ben.id(), block)));

        assertThat(mailbox.of(ben, Kind.OWN_DECLINED)).isEmpty();
        assertThat(calendars.get(ben.id()).entries()).isEmpty();
    }

    @Test
    void approvedRoomIsRemovedWhenItsHostCancels() {
        choose(ann, "reservations:none");
        campus.sets("{approval_hours: 1}");
        Reservation room = accepted(ann.reservesFor(2, ROOM, morning));
        step(() -> campus.decides(room, true));

        step(() -> ann.cancels(room));

        assertThat(mailbox.of(ann, Kind.OWN_CANCELLED)).hasSize(1);
    }

    @Test
    void allDatesOfAnEmailedSeriesAreRemoved() {
        ann.reservesSeveral(DESK, morning, campus.from("2026-03-09 10:00", "12:00"));
        assertThat(calendars.get(ann.id()).entries()).hasSize(2);
        choose(ann, NO_MESSAGES);
        campus.waitsUntil("08:01");

        campus.open(ann).forEach(ann::cancels);

        assertThat(calendars.get(ann.id()).entries()).isEmpty();
    }

    @Test
    void reservationThatWasNeverEmailedCausesNoEmail() {
        emailedMeeting();
        int count = mailbox.all.size();

        Reservation moved =
                accepted(ann.moves(accepted(ann.reserves(DESK, campus.from("08:00", "09:00"))), OTHER_DESK));
        ann.checksIn(moved);
        campus.waitsUntil("08:30");
        ann.checksOut(moved);

        assertThat(mailbox.all).hasSize(count);
    }

    @Test
    void recordsAreDeletedADayAfterTheEndOrWithTheAccount() {
        emailedMeeting();

        campus.library.does(new LibraryCommand.EraseUser(ben.id()));
        assertThat(records()).extracting(entry -> entry.key().user()).containsExactly(ann.id());

        campus.waitsUntil("10:15");
        campus.waitsUntil(morning.end().plus(Duration.ofDays(1)));
        campus.library.does(new MessagingCommand.QueueMessages(List.of()));
        assertThat(records()).isEmpty();
    }

    @Test
    void nothingIsRecordedDuringAnUpgrade() {
        var upgrading = new Campus(Level.OLDEST);
        var emails = new Mailbox(upgrading);
        Reservation stay = accepted(upgrading.ann.reserves(DESK, upgrading.from("08:00", "12:00")));
        upgrading.ann.checksIn(stay);
        upgrading.waitsUntil("09:00");

        upgrading.ann.checksOut(stay);

        assertThat(upgrading.library.state.messages().emailedEntries().all()).isEmpty();
        assertThat(emails.of(upgrading.ann, Kind.CALENDAR_UPDATE)).isEmpty();
    }

    private Reservation emailedMeeting() {
        Reservation room = accepted(ann.reserves(ROOM, morning, ben));
        step(() -> ben.confirms(room));
        choose(ann, NO_MESSAGES);
        choose(ben, NO_MESSAGES);
        return room;
    }

    private Reservation meetingInProgress() {
        Reservation room = emailedMeeting();
        campus.waitsUntil("10:00");
        ann.checksIn(room);
        return room;
    }

    private void choose(Student student, String channels) {
        campus.library.does(new LibraryCommand.ChangeUser(
                student.id(), UserChange.NONE.with(ProfileField.MESSAGES, Optional.of(channels))));
    }

    private Outcome closeRoom(LibraryCommand.WhenReserved handling) {
        return campus.library.does(new LibraryCommand.ChangeSeat(
                ROOM, SeatChange.builder().maintenance(true).build(), handling));
    }

    /** Runs a command a second after the previous one, and checks the calendars. */
    private Outcome step(Supplier<Outcome> command) {
        campus.waitsUntil(campus.library.now().plusSeconds(1));
        Outcome outcome = command.get();
        assertThat(outcome).isNotInstanceOf(Outcome.Rejected.class);
        assertCalendarsAreRight();
        return outcome;
    }

    private void assertCalendarsAreRight() {
        Optional<Reservation> latest = campus.library.events.stream()
                .flatMap(event -> event.recordChange().stream())
                .filter(changed -> changed.record() instanceof Reservation)
                .map(changed -> (Reservation) changed.record())
                .reduce((_, later) -> later)
                .filter(room ->
                        room.status().occupiesSeat() && room.slot().length().toMinutes() > 0);
        calendars.forEach((user, calendar) -> {
            Optional<Reservation> expected =
                    latest.filter(room -> room.members().contains(user));
            assertThat(calendar.entries())
                    .as("calendar of " + user)
                    .hasSize(expected.isPresent() ? 1 : 0)
                    .allSatisfy(entry -> {
                        Reservation room = expected.orElseThrow();
                        assertThat(entry.title())
                                .startsWith("Room " + room.seat().value());
                        assertThat(entry.slot()).isEqualTo(room.slot());
                        assertThat(entry.isTentative()).isEqualTo(room.isPending());
                    });
        });
    }

    private void putIntoCalendar(MessageContent email) {
        CalendarApp calendar = calendars.get(email.recipient().id());
        if (calendar != null) {
            CalendarUpdate.allOf(email).stream()
                    .map(update -> calendar.apply(update.toCalendarFile("seats@uni.example", "user@uni.example")))
                    .forEach(namedPeriods::add);
        }
    }

    private Collection<EmailedEntry> records() {
        return campus.library.state.messages().emailedEntries().all();
    }
}
