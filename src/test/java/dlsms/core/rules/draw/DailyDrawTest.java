package dlsms.core.rules.draw;

import static dlsms.core.rules.Campus.ANNEX_DESK;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawResult;
import dlsms.core.model.Guest;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.DrawBook;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DailyDrawTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final DrawBook book = library.state.draws();
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Slot tuesday = campus.from("2026-03-03 09:00", "13:00");

    @BeforeEach
    void turnOn() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
    }

    private DrawResult drawAt(String time) {
        campus.waitsUntil(time);
        return (DrawResult) ((Outcome.Changed) library.does(new DrawCommand.ServeDraw(1))).record();
    }

    private void annEntersOn(DayOfWeek... weekdays) {
        ann.does(new DrawCommand.EnterDraw(ann.criteria(tuesday, anyIn("")), List.of(weekdays)));
    }

    private Stream<UserId> usersWith(Cause cause) {
        return library.events.stream()
                .flatMap(event -> event.recordChange().stream())
                .filter(changed -> changed.cause() == cause)
                .map(changed -> ((DrawEntry) changed.record()).user());
    }

    @Test
    void winnersGetTheirBestPreferenceAndLosersWaitInTheOrderOfTheDraw() {
        Stream.of(ann, ben, campus.cem, campus.dana, campus.eli)
                .forEach(each -> each.entersDraw(tuesday, SeatPreference.of(DESK), anyIn("Silent")));

        DrawResult result = drawAt("18:00");

        assertThat(result.winners()).containsExactly(1, 1);
        assertThat(result.withoutSeat()).isEqualTo(3);
        assertThat(library.reservations()).extracting(Reservation::seat).containsExactly(DESK, OTHER_DESK);
        assertThat(library.waitlist())
                .extracting(WaitlistEntry::user)
                .isEqualTo(usersWith(Cause.DRAW_LOST).toList());
        assertThat(book.nextDueTime()).isEmpty();
    }

    @Test
    void everyPathToTheDayIsRefusedFromTheReleaseUntilTheLastEntryIsServed() {
        library.allowManySeats();
        Reservation tonight = accepted(ben.reserves(DESK, campus.from("22:00", "23:00")));
        ann.entersDraw(tuesday, anyIn(""));
        campus.waitsUntil("18:00");

        assertThat(List.of(
                        ben.reserves(DESK, tuesday),
                        ben.reservesAny(tuesday, anyIn("")),
                        ben.reservesSeveral(DESK, tuesday),
                        ben.sitsDown(TABLE, tuesday.end()),
                        ben.changesEnd(tonight, tuesday.end()),
                        ben.does(new LibraryCommand.Move(tonight.id(), DESK, Optional.empty(), Optional.of(tuesday))),
                        ben.does(new LibraryCommand.JoinWaitlist(
                                ben.id(),
                                Optional.empty(),
                                "Main",
                                Optional.of(tuesday.start()),
                                Optional.of(tuesday.end())))))
                .allSatisfy(outcome -> assertThat(
                                refused(Refusal.DRAW_UNDER_WAY, outcome).possibleFrom())
                        .contains(library.now().plusSeconds(2)));
        refused(Refusal.NO_DRAW, ben.entersDraw(tuesday, anyIn("")));
        refused(Refusal.NOT_ALLOWED, ben.does(new DrawCommand.ServeDraw(7)));
        accepted(ben.reserves(TABLE, campus.from("19:00", "20:00")));
        accepted(ben.reserves(ANNEX_DESK, tuesday));

        drawAt("18:00");
        accepted(ben.reserves(OTHER_DESK, tuesday));
    }

    @Test
    void entriesComeFirstEvenIfStaffMoveTheReleaseOrRemoveTheRules() {
        ann.entersDraw(tuesday, anyIn(""));
        assertThat(book.nextDueTime()).contains(campus.at("18:00"));
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '12:00'}");
        assertThat(book.nextDueTime()).contains(campus.at("12:00"));

        campus.sets("{}");

        refused(Refusal.DRAW_UNDER_WAY, ben.reserves(DESK, tuesday));
        assertThat(drawAt("08:00").winners()).containsExactly(1);
    }

    @Test
    void lossCountsOnlyIfAnySeatWasAcceptableAndEndsWithAWin() {
        IntStream.of(1, 2, 3, 4, 5, 6).forEach(seat -> library.reserve(5, seat, tuesday));
        List<Student> rivals = List.of(ann, ben);
        rivals.forEach(each -> each.entersDraw(tuesday, anyIn("Silent"), anyIn("")));
        campus.cem.entersDraw(tuesday, anyIn("Silent"), anyIn("", "power"));
        campus.dana.entersDraw(tuesday, anyIn("Rooms")); // no room is left to be drawn
        ToIntFunction<Student> losses = each -> each.details().history().drawLosses();
        drawAt("18:00");
        assertThat(rivals.stream().mapToInt(losses)).containsExactlyInAnyOrder(1, 0);
        assertThat(Stream.of(campus.cem, campus.dana).mapToInt(losses)).containsOnly(0);

        rivals.forEach(each -> each.entersDraw(campus.from("2026-03-04 09:00", "13:00"), anyIn("")));
        drawAt("2026-03-03 18:00");

        assertThat(rivals.stream().mapToInt(losses)).containsOnly(0);
    }

    @Test
    void nobodyOvertakesALoserOnTheWaitlist() {
        campus.sets("{branch: 'Main', hold_minutes: 10}");
        Stream.of(ann, ben).forEach(each -> each.entersDraw(tuesday, anyIn("", "power")));
        campus.cem.waitsFor(DESK);
        drawAt("18:00");
        campus.dana.reservesAny(tuesday, SeatPreference.of(DESK));

        library.does(new LibraryCommand.Cancel(library.reservations().getFirst().id()));

        assertThat(library.state.offersOf(DESK))
                .extracting(WaitlistEntry::user)
                .isEqualTo(usersWith(Cause.DRAW_LOST).toList());
    }

    @Test
    void seatsThatNoLoserNeedsAreOfferedToTheOtherWaitingUsers() {
        campus.sets("{branch: 'Main', hold_minutes: 10}");
        Stream.of(ann, ben, campus.cem).forEach(each -> each.entersDraw(tuesday, anyIn("Silent")));
        WaitlistEntry other = campus.dana.waitsFor(OTHER_DESK);
        drawAt("18:00");

        campus.waitsUntil("2026-03-03 09:16"); // both winners are no-shows

        assertThat(library.state.offersOf(DESK))
                .extracting(WaitlistEntry::user)
                .isEqualTo(usersWith(Cause.DRAW_LOST).toList());
        assertThat(library.state.offersOf(OTHER_DESK))
                .extracting(WaitlistEntry::id)
                .containsExactly(other.id());
    }

    @Test
    void requiredNoticeCountsFromTheScheduledTimeOfTheDraw() {
        campus.sets("{branch: 'Main', reserve_before_minutes: 900}");
        ann.entersDraw(tuesday, anyIn(""));

        assertThat(drawAt("18:01").winners()).containsExactly(1);
    }

    @Test
    void entryForTheBranchTakesPartInTheDrawOfEachArea() {
        campus.sets("{branch: 'Main', area: 'Doctoral', ahead_from: '12:00'}");
        Stream.of(ann, ben).forEach(each -> each.entersDraw(tuesday, anyIn("")));

        assertThat(drawAt("12:00").entryCount()).isOne();
        assertThat(drawAt("18:00").winners()).containsExactly(2);
    }

    @Test
    void repeatingEntryEndsEvenWithoutANoShow() {
        campus.sets("{branch: 'Main', no_check_in: true}");
        annEntersOn(DayOfWeek.TUESDAY);

        for (int week = 0; week < 30 && book.size() > 0; week++) {
            campus.waitsUntil(book.nextDueTime().orElseThrow());
            drawAt("18:00");
        }

        assertThat(library.reservations()).hasSize(18);
        assertThat(usersWith(Cause.DRAW_STOPPED)).containsExactly(ann.id());
    }

    @Test
    void secondEntryForADayReplacesTheFirstAndOnlyItsOwnerWithdrawsIt() {
        ann.entersDraw(tuesday, anyIn(""));
        ann.entersDraw(campus.from("2026-03-03 14:00", "15:00"), SeatPreference.of(ANNEX_DESK));
        assertThat(book.entriesOf(ann.id()))
                .extracting(entry -> entry.area().branch())
                .containsExactly("Annex");

        var leave =
                new DrawCommand.LeaveDraw(book.entriesOf(ann.id()).getFirst().number());
        refused(Refusal.NOT_ALLOWED, ben.does(leave));
        ann.does(leave);
        refused(Refusal.DRAW_ENTRY_UNKNOWN, ann.does(leave));
    }

    @Test
    void rulesAreCheckedWhenEnteringAndAgainAtTheDraw() {
        campus.sets("{branch: 'Main', minutes_max: 240, seats_at_a_time_max: 1}");
        campus.sets("{branch: 'Annex', daily_draw: false}");
        refused(Refusal.LONGER_THAN_ALLOWED, ann.entersDraw(campus.from("2026-03-03 09:00", "14:00"), anyIn("")));
        refused(Refusal.NO_DRAW, ann.entersDraw(tuesday, SeatPreference.of(ANNEX_DESK)));
        refused(Refusal.DRAW_NOT_OPEN_YET, ann.entersDraw(campus.from("2026-03-10 09:00", "10:00"), anyIn("")));
        library.reserve(1, 1, tuesday);
        ann.entersDraw(tuesday, anyIn(""));

        drawAt("18:00");

        assertThat(usersWith(Cause.DRAW_REFUSED)).containsExactly(ann.id());
        assertThat(library.waitlist()).isEmpty();
        assertThat(ann.details().history().drawLosses()).isZero();
    }

    @Test
    void repeatingEntrySkipsDaysThatTheRulesForbid() {
        campus.sets("{first_day: '2026-03-05', last_day: '2026-03-05', minutes_max: 60}");
        annEntersOn(DayOfWeek.THURSDAY, DayOfWeek.MONDAY);

        drawAt("18:00");

        assertThat(book.entriesOf(ann.id()))
                .extracting(entry -> entry.criteria().slot())
                .containsExactly(campus.from("2026-03-09 09:00", "13:00"));
    }

    @Test
    void noShowStopsARepeatingEntry() {
        annEntersOn(DayOfWeek.values());
        drawAt("18:00");

        assertThat(drawAt("2026-03-03 18:00").entryCount()).isZero();

        assertThat(usersWith(Cause.DRAW_STOPPED)).containsExactly(ann.id());
        assertThat(book.size()).isZero();
    }

    @Test
    void withdrawnNoShowResumesARepeatingEntry() {
        campus.sets("{branch: 'Main', presence: 'code'}");
        annEntersOn(DayOfWeek.values());
        drawAt("18:00");
        campus.waitsUntil("2026-03-03 09:30");
        assertThat(usersWith(Cause.DRAW_STOPPED)).containsExactly(ann.id());

        library.does(new PresenceCommand.PassGate(
                ann.id(), new Passage("Main", campus.at("09:05"), 0, true), List.of(new ReservationId(1))));

        assertThat(drawAt("18:00").winners()).containsExactly(1);
    }

    @Test
    void winnerKeepsTheRoomAnswer() {
        campus.sets("{branch: 'Main', room_question: 'Purpose?'}");
        var party = new PartyRequest(2, List.of(Guest.invited(ben.id(), false)), "Seminar");
        ann.does(new DrawCommand.EnterDraw(ann.criteria(tuesday, anyIn("")).with(party), List.of()));

        drawAt("18:00");

        assertThat(library.reservations().getFirst().details().roomAnswer()).isEqualTo("Seminar");
    }

    @Test
    void erasedUserIsNeitherDrawnNorInvited() {
        var party = new PartyRequest(3, List.of(Guest.invited(ben.id(), false), Guest.invited(campus.cem.id(), false)));
        ann.does(new DrawCommand.EnterDraw(ann.criteria(tuesday, anyIn("")).with(party), List.of()));
        ben.entersDraw(tuesday, anyIn(""));
        library.does(new LibraryCommand.EraseUser(ben.id()));

        assertThat(drawAt("18:00").entryCount()).isOne();

        Reservation room = library.reservations().getFirst();
        assertThat(room.seat()).isEqualTo(ROOM);
        assertThat(room.party().guests()).extracting(Guest::user).containsExactly(campus.cem.id());
    }

    @Test
    void oldResultsAreDeleted() {
        ann.entersDraw(tuesday, anyIn(""));
        drawAt("18:00");
        campus.waitsUntil("2026-06-01 08:00");
        ann.entersDraw(campus.from("2026-06-02 09:00", "13:00"), anyIn(""));

        DrawResult latest = drawAt("18:00");

        assertThat(book.results()).containsExactly(latest);
    }
}
