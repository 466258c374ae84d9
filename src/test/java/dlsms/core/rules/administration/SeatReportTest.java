package dlsms.core.rules.administration;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.DOCTORAL_DESK;
import static dlsms.core.rules.Campus.OTHER_TABLE;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatReport;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StaffRole;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import dlsms.core.rules.seating.ReportLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that a report of an occupied or broken seat is a state of the seat. */
class SeatReportTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Student cem = campus.cem;

    @Test
    void brokenSeatIsNotChosenUntilStaffEndItsReport() {
        assertThat(reportsBroken(ann, TABLE).seat()).isEqualTo(OTHER_TABLE);
        assertThat(library.state.nextDeadline()).contains(campus.at("12:00"));
        campus.waitsUntil("2026-03-05 08:00");
        Slot morning = campus.from("2026-03-05 09:00", "12:00");

        ben.reservesAny(morning, anyIn("Groups"));
        assertThat(campus.open(ben).getFirst().seat()).isEqualTo(OTHER_TABLE);
        assertThat(cem.reservesAny(morning, anyIn("Groups"))).isInstanceOf(Outcome.WaitlistJoined.class);

        library.does(new LibraryCommand.EndSeatReport(TABLE, false));
        assertThat(library.notifiedEntries()).hasSize(1);
    }

    @Test
    void reportOfABrokenSeatEndsWithTheDayDuringAnUpgrade() {
        var old = new Campus(Level.SIX);
        Reservation own = accepted(old.ann.reserves(TABLE, old.from("08:00", "12:00")));
        accepted(old.ann.does(broken(own)));
        assertThat(old.library.state.seatIndex().reportedSeats()).hasSize(1);

        old.waitsUntil("2026-03-03 00:00");

        assertThat(old.library.state.seatIndex().reportedSeats()).isEmpty();
    }

    @Test
    void brokenSeatStaysReportedWhateverAnotherStudentDoesThere() {
        reportsBroken(ann, TABLE);
        campus.addSeat("Main", "Groups");
        campus.waitsUntil("09:00");

        Reservation his = accepted(ben.sitsDown(TABLE, campus.at("11:00")));
        accepted(ben.does(broken(his)));
        accepted(ben.undoes(his));

        assertThat(library.state.seat(TABLE).orElseThrow().details().report())
                .contains(SeatReport.broken(campus.at("08:00")));
    }

    @Test
    void reporterWhoUndoesHerMoveEndsHerReportOfABrokenSeat() {
        Reservation table = accepted(ann.sitsDown(TABLE, campus.at("12:00")));
        campus.waitsUntil("09:00");
        accepted(ann.does(broken(table)));
        campus.waitsUntil("09:01");

        accepted(ann.undoes(table));

        assertThat(library.state.seatIndex().reportedSeats()).isEmpty();
        assertThat(ann.details().history().problemReportTimes()).isEmpty();
    }

    @Test
    void undoKeepsAReportThatSomebodyElseHasRepeated() {
        Reservation anns = accepted(ann.sitsDown(TABLE, campus.at("12:00")));
        campus.waitsUntil("09:00");
        accepted(ann.does(broken(anns)));
        campus.waitsUntil("09:01");
        Reservation bens = accepted(ben.sitsDown(TABLE, campus.at("12:00")));
        campus.waitsUntil("09:02");
        accepted(ben.does(broken(bens)));

        accepted(ann.undoes(anns));

        assertThat(library.state.seatIndex().reportedSeats()).hasSize(1);
    }

    @Test
    void reopeningAClosedSeatEndsItsReport() {
        reportsBroken(ann, TABLE);
        campus.changes(TABLE, SeatChange.builder().maintenance(false).build());
        campus.changes(TABLE, SeatChange.builder().maintenance(true).build());
        assertThat(library.state.seatIndex().reportedSeats()).hasSize(1);

        campus.changes(TABLE, SeatChange.builder().maintenance(false).build());

        assertThat(library.state.seatIndex().reportedSeats()).isEmpty();
    }

    @Test
    void removingAClosureEndsTheReportOnlyIfItIsCurrentAndOpenEnded() {
        reportsBroken(ann, TABLE);
        Instant now = library.now();
        Instant tomorrow = now.plus(Duration.ofDays(1));
        changeClosure(new SeatDetails.Closure(new Slot(now, now.plus(Duration.ofHours(3))), "Exam"));
        changeClosure(SeatDetails.Closure.removalOf(now));
        changeClosure(SeatDetails.Closure.openEnded(tomorrow, ""));
        changeClosure(SeatDetails.Closure.removalOf(tomorrow));
        changeClosure(SeatDetails.Closure.openEnded(now, "Repair"));
        changeClosure(new SeatDetails.Closure(new Slot(now, tomorrow), "Repair"));
        changeClosure(SeatDetails.Closure.openEnded(now, "Repair"));
        assertThat(library.state.seatIndex().reportedSeats()).hasSize(1);

        changeClosure(SeatDetails.Closure.removalOf(now));

        assertThat(library.state.seatIndex().reportedSeats()).isEmpty();
    }

    private void changeClosure(SeatDetails.Closure closure) {
        campus.changes(TABLE, SeatChange.builder().closing(closure).build());
    }

    @Test
    void retiringABrokenSeatEndsItsReport() {
        reportsBroken(ann, TABLE);

        campus.changes(TABLE, SeatChange.builder().retired(true).build());

        assertThat(library.state.seatIndex().reportedSeats()).isEmpty();
    }

    @Test
    void nobodyEmptiesARoomByReportingOneBrokenSeatADay() {
        IntStream.range(0, 5).forEach(more -> campus.addSeat("Main", "Groups"));
        for (SeatId seat : List.of(TABLE, DESK, DOCTORAL_DESK)) {
            accepted(ann.does(broken(sitsForAnHour(ann, seat))));
            campus.waitsUntil(library.now().plus(Duration.ofDays(1)));
        }
        Reservation fourth = sitsForAnHour(ann, OTHER_TABLE);

        assertThat(refused(Refusal.TOO_MANY_REPORTS, ann.does(broken(fourth))).possibleFrom())
                .isEmpty();
        Reservation replacement = accepted(ann.reports(fourth));
        refused(Refusal.TOO_MANY_REPORTS, ann.does(broken(replacement)));

        library.does(new LibraryCommand.EndSeatReport(DESK, false));
        accepted(ann.does(broken(replacement)));
    }

    @Test
    void deletionOfOldDataKeepsTheTimeOfAReportWhileItIsOpen() {
        library.does(new NameRetentionCommand.KeepNames(30));
        reportsBroken(ann, TABLE);
        Instant later = campus.at("08:00").plus(Duration.ofDays(40));
        var expired = ExpiredPersonalData.of(library.state, later).orElseThrow();
        Supplier<List<Instant>> kept = () -> {
            User user = library.state.user(ann.id()).orElseThrow();
            return expired.withoutExpiredData(user)
                    .orElse(user)
                    .details()
                    .history()
                    .problemReportTimes();
        };
        assertThat(kept.get()).containsExactly(campus.at("08:00"));

        library.does(new LibraryCommand.EndSeatReport(TABLE, false));

        assertThat(kept.get()).isEmpty();
    }

    @Test
    void occupiedSeatIsOfferedAfterAnHour() {
        ben.waitsFor(TABLE);
        accepted(ann.reports(accepted(ann.reserves(TABLE, campus.from("08:00", "12:00")))));
        cem.reservesAny(campus.from("08:00", "12:00"), anyIn("Groups"));
        assertThat(library.notifiedEntries()).isEmpty();
        assertThat(library.state.nextDeadline()).contains(campus.at("09:00"));

        campus.waitsUntil("09:00");

        assertThat(library.notifiedEntries()).hasSize(1);
    }

    @Test
    void stayThatIsGivenBackInItsSecondHalfStillCounts() {
        campus.sets("{day_reservations_max: 1}");
        Reservation own = reportsBroken(ann, Campus.DOCTORAL_DESK);
        campus.waitsUntil("10:01");

        accepted(ann.checksOut(own));

        Campus.refused(Refusal.DAY_HAS_ENOUGH, ann.reserves(TABLE, campus.from("12:00", "16:00")));
    }

    @Test
    void stayThatIsResumedAfterAReportCountsAgain() {
        campus.sets("{day_reservations_max: 1}");
        Reservation own = reportsBroken(ann, Campus.DOCTORAL_DESK);
        campus.waitsUntil("08:01");
        accepted(ann.checksOut(own));

        accepted(ann.undoes(own));

        Campus.refused(Refusal.DAY_HAS_ENOUGH, ann.reserves(TABLE, campus.from("12:00", "16:00")));
    }

    @Test
    void reportedSeatCanBeMissedWithoutPenalty() {
        campus.sets("{no_shows_max: 1}");
        Reservation next = accepted(ben.reserves(TABLE, campus.from("12:00", "14:00")));
        reportsBroken(ann, TABLE);

        campus.waitsUntil("12:30");

        assertThat(campus.status(next)).isEqualTo(Reservation.Status.NO_SHOW);
        assertThat(ben.details().pausedUntil()).isEmpty();
    }

    @Test
    void endOfAReportOffersTheTimeAfterTheNextReservation() {
        Reservation afternoon = accepted(ben.reserves(TABLE, campus.from("15:00", "17:00")));
        cem.does(new LibraryCommand.JoinWaitlist(
                cem.id(), Optional.of(TABLE), "", Optional.of(campus.at("15:00")), Optional.empty()));
        accepted(campus.dana.reserves(TABLE, campus.from("12:00", "13:00")));
        reportsBroken(ann, TABLE);
        accepted(ben.cancels(afternoon));
        assertThat(library.notifiedEntries()).isEmpty();

        library.does(new LibraryCommand.EndSeatReport(TABLE, false));

        assertThat(library.notifiedEntries()).hasSize(1);
    }

    @Test
    void sittingDownByHandEndsTheReportOfAnOccupiedSeat() {
        accepted(ann.reports(accepted(ann.reserves(TABLE, campus.from("08:00", "12:00")))));

        accepted(ben.sitsDown(TABLE, campus.at("10:00")));

        assertThat(library.state.seatIndex().reportedSeats()).isEmpty();
    }

    @Test
    void deskStaffEndAReportOrCloseTheSeatForTheDay() {
        library.does(new LibraryCommand.ChangeUser(
                cem.id(),
                UserChange.NONE.withAssignment(Optional.of(new Assignment(StaffRole.DESK, List.of("Main"), false)))));
        refused(Refusal.NO_OPEN_REPORT, cem.does(new LibraryCommand.EndSeatReport(TABLE, true)));
        Reservation later = accepted(ben.reserves(TABLE, campus.from("13:00", "15:00")));
        reportsBroken(ann, TABLE);
        reportsBroken(campus.dana, DESK);
        refused(Refusal.NOT_ALLOWED, ben.does(new LibraryCommand.EndSeatReport(TABLE, false)));

        cem.does(new LibraryCommand.EndSeatReport(DESK, false));
        cem.does(new LibraryCommand.EndSeatReport(TABLE, true));

        assertThat(library.state.seatIndex().reportedSeats()).isEmpty();
        assertThat(campus.open(ben))
                .singleElement()
                .extracting(Reservation::seat, Reservation::slot)
                .containsExactly(OTHER_TABLE, later.slot());
        assertThat(refused(Refusal.SEAT_CLOSED_THEN, ben.sitsDown(TABLE, campus.at("09:00")))
                        .possibleFrom())
                .contains(campus.at("2026-03-03 00:00"));
    }

    @Test
    void nobodyEmptiesARoomWithReports() {
        IntStream.range(0, 5).forEach(more -> campus.addSeat("Main", "Groups"));
        Reservation hers = accepted(ann.reserves(TABLE, campus.from("08:00", "12:00")));
        for (int report = 0; report < ReportLimits.REPORTS_MAX; report++) {
            hers = accepted(ann.reports(hers));
        }

        assertThat(refused(Refusal.TOO_MANY_REPORTS, ann.reports(hers)).possibleFrom())
                .contains(campus.at("2026-03-03 08:00"));
        assertThat(library.state.seatIndex().reportedSeats()).hasSize(ReportLimits.REPORTS_MAX);
    }

    @Test
    void givingBackABrokenSeatCostsNoReservation() {
        campus.sets("{day_reservations_max: 1, week_reservations_max: 1}");
        Reservation hers = reportsBrokenUniqueDesk();
        campus.waitsUntil("08:05");
        accepted(ann.checksOut(hers));

        accepted(ann.reserves(DESK, campus.from("08:05", "12:00")));
    }

    @Test
    void leavingABrokenSeatIncursNoPenalty() {
        campus.sets("{away_minutes: 15, late_return_counts: true, no_shows_max: 1}");
        reportsBrokenUniqueDesk();
        campus.waitsUntil("08:05");
        campus.passes(ann, false, "08:05");

        campus.waitsUntil("08:30");

        assertThat(campus.open(ann)).isEmpty();
        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void moveByStaffAfterLeavingABrokenSeatBringsNoPenalty() {
        campus.sets("{away_minutes: 15, late_return_counts: true, no_shows_max: 1}");
        Reservation own = reportsBrokenUniqueDesk();
        campus.waitsUntil("08:05");
        campus.passes(ann, false, "08:05");
        accepted(library.does(new LibraryCommand.Move(own.id(), TABLE)));

        campus.waitsUntil("08:30");

        assertThat(campus.open(ann)).isEmpty();
        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void replacementIsNoSmallerIfThePartySizeIsUnknown() {
        campus.changes(Campus.OTHER_ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 2));

        assertThat(reportsBroken(ann, Campus.ROOM).seat()).isEqualTo(Campus.ROOM);
    }

    @Test
    void descriptionKeepsItsAuthorUntilAnotherReplacesIt() {
        describes(ann, "Loose socket");
        describes(ben, "");
        assertThat(report().description()).isEqualTo("Loose socket");
        assertThat(report().author()).contains(ann.id());

        describes(cem, "No power");
        assertThat(report().description()).isEqualTo("No power");
        assertThat(report().author()).contains(cem.id());
    }

    @Test
    void erasureRemovesOnlyTheAuthorsDescriptionAndLeavesTheReportOpen() {
        describes(ann, "Loose socket");
        describes(ben, "");
        SeatReport described = report();

        library.does(new LibraryCommand.EraseUser(ben.id()));
        assertThat(report()).isEqualTo(described);
        library.does(new LibraryCommand.EraseUser(ann.id()));
        assertThat(report()).isEqualTo(new SeatReport(described.kind(), described.period()));
    }

    @Test
    void storedDescriptionWithoutAnAuthorIsRemovedByAnyErasure() {
        describes(ann, "Loose socket");
        Seat seat = library.state.seat(DOCTORAL_DESK).orElseThrow();
        Seat withoutAuthor = seat.with(Optional.of(report().withDescription("Loose socket", Optional.empty())));
        library.state.apply(LibraryEvent.Changed.updated(Cause.SEAT_REPORTED, seat, withoutAuthor));
        describes(ben, "");
        assertThat(report().description()).isEqualTo("Loose socket");
        assertThat(report().author()).isEmpty();

        library.does(new LibraryCommand.EraseUser(cem.id()));
        assertThat(report().description()).isEmpty();
    }

    /** Reports the only seat of its area, and leaves it. */
    private void describes(Student student, String text) {
        Reservation own = accepted(student.reserves(DOCTORAL_DESK, campus.from("08:00", "12:00")));
        accepted(student.checksOut(accepted(student.does(
                new LibraryCommand.ReportProblem(own.id(), SeatProblem.Kind.BROKEN, text, Optional.empty())))));
    }

    private SeatReport report() {
        return library.state
                .seat(DOCTORAL_DESK)
                .orElseThrow()
                .details()
                .report()
                .orElseThrow();
    }

    private Reservation reportsBroken(Student student, SeatId seat) {
        Reservation own = accepted(student.reserves(seat, campus.from("08:00", "12:00")));
        return accepted(student.does(broken(own)));
    }

    private static LibraryCommand broken(Reservation own) {
        return new LibraryCommand.ReportProblem(own.id(), SeatProblem.Kind.BROKEN, Optional.empty());
    }

    private Reservation sitsForAnHour(Student student, SeatId seat) {
        return accepted(student.sitsDown(seat, library.now().plus(Duration.ofHours(1))));
    }

    private Reservation reportsBrokenUniqueDesk() {
        campus.changes(DOCTORAL_DESK, SeatChanges.equipped(SeatFeature.STANDING, 1));
        return reportsBroken(ann, DOCTORAL_DESK);
    }
}
