package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.model.Cause;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.WaitlistMark;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Slot;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks what the waitlist does when time passes without a command. The clock starts on Monday, 2 March, at 08:00. */
class WaitlistTimersTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Student cem = campus.cem;
    private final Slot afternoon = campus.from("14:00", "16:00");
    private final Slot friday = campus.from("2026-03-06 10:00", "12:00");
    private final List<PersonalNotice> notices = new ArrayList<>();

    @BeforeEach
    void listen() {
        library.setEntryListener(entry -> notices.addAll(PersonalNotices.forPages(entry)));
    }

    @Test
    void seatIsOfferedWhenASuspensionEnds() {
        Reservation taken = accepted(ben.reserves(DESK, friday));
        ann.waitsFor(DESK, friday);
        Instant end = suspendAnn();
        ben.cancels(taken);

        runUntil(end.minusSeconds(1));
        assertThat(offerOf(ann)).isEmpty();
        runUntil(end);

        assertThat(offerOf(ann)).contains(friday);
    }

    @Test
    void entryWithoutAPeriodIsOfferedWhatItMissedDuringASuspension() {
        Reservation taken = accepted(ben.reserves(DESK, friday));
        waitsForAnyTime(ann);
        Instant end = suspendAnn();
        ben.cancels(taken);

        runUntil(end);

        assertThat(offerOf(ann)).contains(friday);
    }

    @Test
    void entryWithoutAPeriodIsOfferedWhatItMissedWhenACancellationFreesTheQuota() {
        campus.sets("{open_reservations_max: 1}");
        Reservation own = accepted(ann.reserves(OTHER_DESK, campus.from("2026-03-09 10:00", "12:00")));
        waitsForAnyTime(ann);
        ben.cancels(accepted(ben.reserves(DESK, friday)));
        assertThat(offerOf(ann)).isEmpty();

        ann.cancels(own);

        assertThat(offerOf(ann)).contains(friday);
    }

    @Test
    void seatIsOfferedWhenTheNextDaysQuotaBegins() {
        campus.sets("{day_reservations_max: 1}");
        Slot night = campus.from("22:00", "02:00");
        Reservation taken = accepted(ben.reserves(DESK, night));
        ann.waitsFor(DESK, night);
        campus.uses(ann, OTHER_DESK, campus.from("09:00", "10:00"));
        ben.cancels(taken);
        assertThat(offerOf(ann)).isEmpty();

        runUntil(campus.at("2026-03-03 00:00"));

        assertThat(offerOf(ann)).contains(campus.from("00:00", "02:00"));
    }

    @Test
    void restOfThePeriodIsOfferedOnceItFitsTheQuota() {
        campus.sets("{day_minutes_max: 120}");
        Reservation taken = accepted(ben.reserves(DESK, afternoon));
        ann.waitsFor(DESK, afternoon);
        campus.uses(ann, OTHER_DESK, campus.from("09:00", "10:00"));
        ben.cancels(taken);

        runUntil(campus.at("15:00"));

        assertThat(offerOf(ann)).contains(campus.from("15:00", "16:00"));
    }

    @Test
    void requestForAnySeatIsOfferedTheOneThatALimitRefused() {
        campus.sets("{branch: 'Main', area: 'Doctoral', open_minutes_max: 180}");
        accepted(ann.sitsDown(Campus.DOCTORAL_DESK, campus.at("10:00")));
        List.of(DESK, OTHER_DESK, TABLE, Campus.OTHER_TABLE)
                .forEach(seat -> library.reserved(ben.id().value(), seat.value(), friday));
        assertThat(ann.reservesAny(friday, anyIn(""))).isInstanceOf(Outcome.WaitlistJoined.class);

        runUntil(campus.at("09:00"));

        assertThat(ann.offeredSeats()).containsExactly(Campus.DOCTORAL_DESK);
    }

    @Test
    void loserOfTheDrawIsOfferedTheSeatThatALimitRefused() {
        campus.sets("{ahead_days_max: 1, ahead_from: '09:00', daily_draw: true}");
        campus.sets("{branch: 'Main', area: 'Doctoral', open_minutes_max: 180}");
        Slot tomorrow = campus.from("2026-03-03 10:00", "12:00");
        accepted(ann.sitsDown(Campus.DOCTORAL_DESK, campus.at("11:00")));
        List.of(DESK, OTHER_DESK, TABLE, Campus.OTHER_TABLE)
                .forEach(seat ->
                        accepted(library.does(Library.STAFF, new LibraryCommand.Reserve(ben.id(), seat, tomorrow))));
        ann.entersDraw(tomorrow, anyIn(""));
        campus.draws();
        assertThat(campus.causes()).contains(Cause.DRAW_LOST);

        runUntil(campus.at("10:00"));

        assertThat(ann.offeredSeats()).containsExactly(Campus.DOCTORAL_DESK);
    }

    @Test
    void timeThatIsFreedTooFarAheadIsOfferedWhenItCanBeReserved() {
        Reservation taken = accepted(ben.reserves(DESK, friday));
        campus.sets("{ahead_hours_max: 24}");
        waitsForAnyTime(ann);
        ben.cancels(taken);
        assertThat(offerOf(ann)).isEmpty();

        runUntil(friday.start().minus(Duration.ofHours(24)));

        assertThat(offerOf(ann)).contains(friday);
    }

    @Test
    void missedTimeIsNotOfferedBeforeTheDrawOfItsDay() {
        Slot tomorrow = campus.from("2026-03-03 10:00", "12:00");
        Reservation taken = accepted(ben.reserves(DESK, tomorrow));
        campus.sets("{ahead_days_max: 1, ahead_from: '09:00', daily_draw: true, hold_minutes: 10}");
        cem.entersDraw(tomorrow, anyIn(""));
        waitsForAnyTime(ann);
        ben.cancels(taken);

        runUntil(campus.at("09:00"));
        assertThat(offerOf(ann)).isEmpty();
        campus.draws();

        assertThat(campus.open(cem)).extracting(Reservation::seat).containsExactly(DESK);
    }

    @Test
    void eachMissedPeriodIsConsideredByItself() {
        campus.sets("{seats_at_a_time_max: 1}");
        Slot evening = campus.from("2026-03-06 18:00", "19:00");
        accepted(ann.reserves(TABLE, campus.from("2026-03-06 09:00", "13:00")));
        accepted(cem.reserves(DESK, campus.from("2026-03-06 09:00", "10:00")));
        List<Reservation> taken = List.of(accepted(ben.reserves(DESK, friday)), accepted(ben.reserves(DESK, evening)));
        waitsForAnyTime(ann);
        Instant end = suspendAnn();
        taken.forEach(ben::cancels);

        runUntil(end);

        assertThat(offerOf(ann)).contains(evening);
    }

    @Test
    void guestIsOfferedAFreeSeatWhenHerMeetingIsCancelled() {
        campus.sets("{seats_at_a_time_max: 1}");
        Reservation meeting = accepted(cem.reserves(Campus.ROOM, afternoon, ann));
        ann.confirms(meeting);
        Reservation taken = accepted(ben.reserves(DESK, afternoon));
        ann.waitsFor(DESK, afternoon);
        ben.cancels(taken);
        assertThat(offerOf(ann)).isEmpty();

        cem.cancels(meeting);

        assertThat(offerOf(ann)).contains(afternoon);
    }

    @Test
    void seatIsOfferedWhenItsAreaOpens() {
        Slot day = campus.from("09:00", "17:00");
        List.of(DESK, OTHER_DESK, TABLE, Campus.OTHER_TABLE)
                .forEach(seat -> library.reserved(ben.id().value(), seat.value(), day));
        campus.sets("{minutes_min: 60}");
        var week = new TreeMap<>(Map.of(DayOfWeek.MONDAY, List.of(OpenSpan.of(11 * 60, 20 * 60))));
        library.does(new LibraryCommand.SetOpeningHours(
                new Scope("Main", "Doctoral"),
                Optional.of(new LibraryCommand.UsualHours(Optional.empty(), week)),
                new TreeMap<>(),
                new TreeSet<>(),
                false));
        assertThat(ann.reservesAny(day, anyIn(""))).isInstanceOf(Outcome.WaitlistJoined.class);

        library.waitUntil(campus.at("09:00"));
        campus.open(ben).forEach(ben::checksIn);
        runUntil(campus.at("11:00"));

        assertThat(ann.offeredSeats()).containsExactly(Campus.DOCTORAL_DESK);
    }

    @Test
    void blockEndsTheOfferAndKeepsTheEntry() {
        campus.sets("{offer_minutes: 10}");
        ann.waitsFor(DESK, afternoon);

        library.does(new LibraryCommand.ChangeUser(ann.id(), UserChange.NONE.withBlocked(Optional.of(true))));
        assertThat(offerOf(ann)).isEmpty();
        library.does(new LibraryCommand.ChangeUser(ann.id(), UserChange.NONE.withBlocked(Optional.of(false))));

        assertThat(offerOf(ann)).contains(afternoon);
    }

    @Test
    void limitThatOutlastsThePeriodSetsNoTimer() {
        Reservation taken = accepted(ben.reserves(DESK, afternoon));
        ann.waitsFor(DESK, afternoon);
        suspendAnn();

        ben.cancels(taken);

        assertThat(campus.causes()).doesNotContain(Cause.WAITER_SKIPPED);
    }

    @Test
    void seatIsOfferedOnceWhenItsLoanEnds() {
        lendDeskForToday();
        waitsForAnyTime(ann);

        runUntil(campus.at("2026-03-03 00:00"));

        assertThat(ann.offeredSeats()).containsExactly(DESK);
        runUntil(campus.at("2026-03-05 00:00"));
        assertThat(campus.causes()).containsOnlyOnce(Cause.SEAT_LOAN_OVER);
    }

    @Test
    void loanThatEndsEarlyNeedsNoTick() {
        lendDeskForToday();
        waitsForAnyTime(ann);
        runUntil(campus.at("09:00"));

        ben.does(new LoanCommand.EndLoan(1, false));
        assertThat(ann.offeredSeats()).containsExactly(DESK);
        runUntil(campus.at("2026-03-05 00:00"));

        assertThat(campus.causes()).doesNotContain(Cause.SEAT_LOAN_OVER);
    }

    @Test
    void nextUserIsToldAfterAnEntryOfTheOriginalApi() {
        Reservation taken = accepted(ben.reserves(DESK, afternoon));
        WaitlistEntry first = ann.waitsFor(DESK);
        cem.waitsFor(DESK, afternoon);

        ben.cancels(taken);
        runUntil(campus.at("08:14"));
        assertThat(library.notifiedEntries()).containsExactly(first.id());
        runUntil(campus.at("08:15"));

        assertThat(offerOf(cem)).contains(afternoon);
        assertThat(kindsOf(ann)).containsExactly(Kind.SEAT_FREE);
        assertThat(library.state.waitlistOf(ann.id())).singleElement().matches(entry -> !entry.isQueued());
    }

    @Test
    void turnEndsWhenTheSeatIsTakenOrItsUserLeaves() {
        WaitlistEntry first = ann.waitsFor(DESK);
        WaitlistEntry second = cem.waitsFor(DESK);
        WaitlistEntry third = campus.dana.waitsFor(DESK);

        ben.cancels(accepted(ben.reserves(DESK, afternoon)));
        ben.cancels(accepted(ben.reserves(DESK, afternoon)));
        assertThat(library.notifiedEntries()).containsExactly(first.id(), second.id());
        cem.does(new LibraryCommand.LeaveWaitlist(second.id()));

        assertThat(library.notifiedEntries()).endsWith(third.id());
    }

    @Test
    void nobodyElseIsToldIfTheRulesSayNever() {
        campus.sets("{offer_minutes: 0}");
        WaitlistEntry first = ann.waitsFor(DESK);
        cem.waitsFor(DESK);

        ben.cancels(accepted(ben.reserves(DESK, afternoon)));
        runUntil(campus.at("18:00"));

        assertThat(library.notifiedEntries()).containsExactly(first.id());
    }

    @Test
    void everyKindOfEntryIsToldOnceThatItsTimeHasPassed() {
        accepted(campus.eli.reserves(TABLE, afternoon));
        accepted(campus.dana.reserves(Campus.OTHER_TABLE, afternoon));
        ann.waitsFor(TABLE, afternoon);
        ben.reservesAny(afternoon, anyIn("Groups"));
        library.waits(cem.id().value(), DESK.value(), afternoon.start());

        runUntil(afternoon.start());
        campus.eli.checksIn(campus.open(campus.eli).getFirst());
        campus.dana.checksIn(campus.open(campus.dana).getFirst());
        runUntil(campus.at("20:00"));

        List.of(ann, ben, cem).forEach(each -> assertThat(kindsOf(each)).containsExactly(Kind.WAIT_EXPIRED));
        assertThat(library.waitlist())
                .singleElement()
                .matches(entry -> entry.mark().equals(Optional.of(new WaitlistMark.Expired())));
        assertThat(library.does(new LibraryCommand.Notify(DESK, ""))).isInstanceOf(Outcome.Notified.class);
    }

    @Test
    void entryAndItsUnansweredOfferEndWithOneNotice() {
        ann.waitsFor(DESK, afternoon);

        runUntil(campus.at("20:00"));

        assertThat(kindsOf(ann)).containsExactly(Kind.SEAT_FREE, Kind.WAIT_EXPIRED);
    }

    @Test
    void entryForAnyTimeIsToldThatTheOfferedTimeHasPassed() {
        waitsForAnyTime(ann);
        ben.cancels(accepted(ben.reserves(DESK, afternoon)));

        runUntil(campus.at("20:00"));

        assertThat(kindsOf(ann)).containsExactly(Kind.SEAT_FREE, Kind.OFFER_TIME_OVER);
        assertThat(library.waitlist()).singleElement().matches(WaitlistEntry::isQueued);
    }

    @Test
    void entriesFromLongBeforeTheUpgradeExpireWithoutANotice() {
        var old = new Campus(Level.OLDEST);
        old.library.waits(old.ann.id().value(), DESK.value(), afternoon.start());
        old.waitsUntil("2026-04-01 08:00");
        assertThat(old.library.state.nextDeadline()).isEmpty();
        old.library.setEntryListener(entry -> notices.addAll(PersonalNotices.forPages(entry)));

        old.library.does(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));
        old.library.tick();

        assertThat(old.causes()).containsOnlyOnce(Cause.WAIT_EXPIRED);
        assertThat(notices).isEmpty();
    }

    /** Returns the end of the suspension. */
    private Instant suspendAnn() {
        campus.sets("{no_shows_max: 1, pause_days: 2}");
        accepted(ann.reserves(OTHER_DESK, campus.from("08:00", "09:00")));
        runUntil(campus.at("08:30"));
        return ann.details().pausedUntil().orElseThrow();
    }

    private void lendDeskForToday() {
        library.does(new LoanCommand.AddLoanPlaces("Main", "", LoanPlace.Kind.SEAT, List.of(), List.of(DESK)));
        var today = LocalDate.of(2026, 3, 2);
        library.does(new LoanCommand.Lend(1, ben.id(), new RuleTerms.Days(today, today), 0, false));
    }

    private void runUntil(Instant end) {
        while (library.state.nextDeadline().filter(due -> !due.isAfter(end)).isPresent()) {
            Instant due = library.state.nextDeadline().orElseThrow();
            campus.waitsUntil(due.isAfter(library.now()) ? due : library.now());
        }
        library.waitUntil(end);
    }

    private static void waitsForAnyTime(Student student) {
        student.does(new LibraryCommand.JoinWaitlist(student.id(), Optional.of(DESK), "", Optional.empty())
                .keepingPosition());
    }

    private Optional<Slot> offerOf(Student student) {
        return library.state.waitlistOf(student.id()).getFirst().offer().map(Offer::slot);
    }

    private List<Kind> kindsOf(Student student) {
        return notices.stream()
                .filter(notice -> notice.user().equals(student.id()))
                .map(PersonalNotice::kind)
                .toList();
    }
}
