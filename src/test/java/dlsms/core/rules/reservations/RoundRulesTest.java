package dlsms.core.rules.reservations;

import static dlsms.core.rules.Campus.ANNEX_DESK;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.DayTotals;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.AbandonedSeat;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rounds, and the clearing of seats. The clock starts at 08:00. */
class RoundRulesTest {

    private final Campus campus = new Campus();
    private final Scope area = Scope.of(campus.library.state.seat(DESK).orElseThrow());

    @ParameterizedTest
    @ValueSource(strings = {"none", "code", "desk"})
    void emptySeatIsReportedUnderEveryRuleAndReleased(String presence) {
        campus.sets("{away_minutes: 30, presence: '" + presence + "'}");
        Reservation desk = sits(campus.ann, DESK, "12:00");
        campus.waitsUntil("09:00");

        assertThat(finish("09:00", desk)).singleElement().satisfies(reported -> {
            assertThat(reported.isReportedEmpty()).isTrue();
            assertThat(reported.checkInDeadline()).contains(campus.at("09:30"));
        });
        assertThat(toClear()).isEmpty();

        campus.waitsUntil("09:30");
        assertThat(campus.open(campus.ann)).isEmpty();
        assertThat(toClear().orElseThrow().reportTime()).isEqualTo(campus.at("09:00"));
        assertThat(toClear().orElseThrow().releaseTime()).contains(campus.at("09:30"));

        refused(Refusal.NOT_ALLOWED, campus.ben.does(new PresenceCommand.ClearSeat(DESK)));
        assertThat(campus.library.does(new PresenceCommand.ClearSeat(DESK))).isEqualTo(new Outcome.Done());
        assertThat(toClear()).isEmpty();
        assertThat(campus.library.does(new PresenceCommand.ClearSeat(DESK))).isEqualTo(new Outcome.Done());
    }

    @Test
    void seatToClearNamesSomebodyWhoHasSatDownSince() {
        campus.sets("{away_minutes: 30}");
        Reservation desk = sits(campus.ann, DESK, "12:00");
        campus.waitsUntil("09:00");
        finish("09:00", desk);
        campus.waitsUntil("09:40");
        assertThat(toClear().orElseThrow().takenSince()).isEmpty();

        accepted(campus.ben.sitsDown(DESK, campus.at("12:00")));

        assertThat(toClear().orElseThrow().takenSince()).contains(campus.at("09:40"));
    }

    @Test
    void returnNeedsTheUsualProof() {
        campus.sets("{presence: 'code'}");
        Reservation desk = sits(campus.ann, DESK, "12:00");
        campus.waitsUntil("09:00");
        finish("09:00", desk);

        refused(Refusal.CODE_NEEDED, campus.ann.checksIn(desk));
        accepted(campus.ann.does(new LibraryCommand.CheckIn(desk.id(), Optional.of(Proof.CODE))));
        campus.waitsUntil("12:00");
        assertThat(toClear()).isEmpty();
    }

    @Test
    void lateRoundLeavesABreakAndAReturnAlone() {
        campus.sets("{away_minutes: 30}");
        Reservation away = sits(campus.ann, DESK, "12:00");
        Reservation back = sits(campus.ben, OTHER_DESK, "12:00");
        campus.waitsUntil("09:05");
        accepted(campus.ann.stepsAway(away));
        accepted(campus.ben.stepsAway(back));
        accepted(campus.ben.checksIn(back));
        campus.waitsUntil("09:10");

        assertThat(finish("09:00", away, back)).isEmpty();
        assertThat(campus.open(campus.ann).getFirst().checkInDeadline()).contains(campus.at("09:35"));
    }

    @Test
    void lateRoundReportsTheHoldersNextReservationOfTheSeat() {
        Reservation first = sits(campus.ann, DESK, "09:05");
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("09:05", "12:00")));
        campus.waitsUntil("09:05");
        campus.waitsUntil("09:10");

        assertThat(finish("09:00", first)).extracting(Reservation::id).containsExactly(next.id());
    }

    @Test
    void lateRoundLeavesAHolderAloneWhoHasCheckedInToTheNextReservation() {
        Reservation first = sits(campus.ann, DESK, "09:05");
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("09:05", "12:00")));
        campus.waitsUntil("09:05");
        campus.waitsUntil("09:07");
        accepted(campus.ann.checksIn(next));
        campus.waitsUntil("09:10");

        assertThat(finish("09:00", first)).isEmpty();
        assertThat(finish("09:10", next)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void automaticCheckInOfTheNextReservationDoesNotAnswerAReport(boolean returns) {
        campus.sets("{away_minutes: 30, no_check_in: true}");
        Reservation first = accepted(campus.ann.reserves(DESK, campus.from("08:30", "09:10")));
        Reservation next = accepted(campus.ann.reserves(DESK, campus.from("09:10", "12:00")));
        campus.ticksUntil("09:00");
        finish("09:00", first);

        campus.ticksUntil("09:20");
        assertThat(campus.open(campus.ann)).singleElement().satisfies(carried -> {
            assertThat(carried.isReportedEmpty()).isTrue();
            assertThat(carried.checkInDeadline()).contains(campus.at("09:30"));
        });
        if (returns) {
            accepted(campus.ann.checksIn(next));
        }
        campus.ticksUntil("09:31");

        assertThat(campus.open(campus.ann)).hasSize(returns ? 1 : 0);
        assertThat(toClear().isEmpty()).isEqualTo(returns);
    }

    @Test
    void carriedReportLastsAtLeastUntilTheNextCheckInDeadline() {
        campus.sets("{away_minutes: 30, no_check_in: true}");
        Reservation first = accepted(campus.ann.reserves(DESK, campus.from("08:30", "09:20")));
        accepted(campus.ann.reserves(DESK, campus.from("09:20", "12:00")));
        campus.ticksUntil("09:00");
        finish("09:00", first);

        campus.ticksUntil("09:32");

        assertThat(campus.open(campus.ann))
                .singleElement()
                .satisfies(carried -> assertThat(carried.checkInDeadline()).contains(campus.at("09:35")));
    }

    @Test
    void carriedReportIsPostponedByAnOutage() {
        campus.sets("{away_minutes: 30, no_check_in: true}");
        Reservation first = accepted(campus.ann.reserves(DESK, campus.from("08:30", "09:10")));
        accepted(campus.ann.reserves(DESK, campus.from("09:10", "12:00")));
        campus.ticksUntil("09:00");
        finish("09:00", first);

        campus.library.outage(Duration.ofMinutes(45));
        campus.ticksUntil("09:50");

        assertThat(campus.open(campus.ann)).singleElement().matches(Reservation::isReportedEmpty);
    }

    @Test
    void carriedReportKeepsTheGateCheckInSoThatADelayedExitCounts() {
        campus.sets("{presence: 'desk', away_minutes: 30}");
        Reservation first = accepted(campus.ann.reserves(DESK, campus.from("08:30", "09:10")));
        accepted(campus.ann.reserves(DESK, campus.from("09:10", "12:00")));
        campus.ticksUntil("08:30");
        campus.passes(campus.ann, true, "08:30");
        campus.ticksUntil("09:00");
        finish("09:00", first);
        campus.ticksUntil("09:15");

        campus.passes(campus.ann, true, "09:05");
        assertThat(campus.open(campus.ann)).singleElement().matches(each -> !each.isAway());
        campus.passes(campus.ann, false, "09:08");

        assertThat(campus.open(campus.ann)).singleElement().matches(Reservation::isAway);
    }

    @ParameterizedTest
    @CsvSource({"08:55, 1", "09:02, 0"})
    void scanCountsAsAReturnAtTheTimeOfScanning(String scannedAt, int reports) {
        Reservation desk = sits(campus.ann, DESK, "12:00");
        campus.waitsUntil("09:04");
        campus.ann.does(new PresenceCommand.Arrive(campus.ann.id(), area, campus.at(scannedAt), List.of()));

        assertThat(finish("09:00", desk)).hasSize(reports);
    }

    @Test
    void everyOwnCheckInCountsAsAReturn() {
        campus.sets("{no_check_in: true}");
        Reservation desk = accepted(campus.ann.reserves(DESK, campus.from("08:30", "12:00")));
        campus.ticksUntil("08:35");
        accepted(campus.ann.checksIn(desk));
        campus.ticksUntil("09:03");
        accepted(campus.ann.checksIn(desk));
        campus.ticksUntil("09:10");

        assertThat(finish("09:00", desk)).isEmpty();
    }

    @Test
    void gateEntryAfterTheSightingCountsAsAReturn() {
        campus.sets("{presence: 'desk'}");
        Reservation desk = sits(campus.ann, DESK, "12:00");
        campus.ticksUntil("08:50");
        campus.passes(campus.ann, false, "08:50");
        campus.ticksUntil("09:03");
        campus.passes(campus.ann, true, "09:03");
        campus.ticksUntil("09:10");

        assertThat(finish("09:00", desk)).isEmpty();
        assertThat(finish("09:05", desk)).hasSize(1);
    }

    @Test
    void checkInWithoutOwnProofDoesNotHideADelayedExit() {
        campus.sets("{presence: 'desk', away_minutes: 30}");
        Reservation desk = accepted(campus.ann.reserves(DESK, campus.from("08:30", "12:00")));
        campus.ticksUntil("08:30");
        campus.passes(campus.ann, true, "08:30");
        campus.ticksUntil("09:05");
        accepted(campus.ann.checksIn(desk));
        campus.ticksUntil("09:10");

        campus.passes(campus.ann, false, "09:00");

        assertThat(campus.open(campus.ann)).singleElement().matches(Reservation::isAway);
    }

    @Test
    void lateRoundLeavesTheNextHolderAlone() {
        Reservation first = sits(campus.ann, DESK, "09:05");
        campus.waitsUntil("09:06");
        accepted(campus.ben.sitsDown(DESK, campus.at("12:00")));

        assertThat(finish("09:00", first)).isEmpty();
    }

    @Test
    void repeatedRoundDoesNotAskAgainButALaterOneDoes() {
        Reservation desk = sits(campus.ann, DESK, "12:00");
        campus.waitsUntil("09:00");
        finish("09:00", desk);
        campus.waitsUntil("09:05");
        assertThat(finish("09:00", desk)).isEmpty();
        accepted(campus.ann.checksIn(desk));
        assertThat(finish("09:00", desk)).isEmpty();

        campus.waitsUntil("09:30");
        assertThat(finish("09:30", desk)).hasSize(1);
    }

    @Test
    void oldSightingsAndOtherAreasAreNotReported() {
        Reservation desk = sits(campus.ann, DESK, "12:00");
        Reservation elsewhere = sits(campus.ben, ANNEX_DESK, "12:00");
        campus.waitsUntil("10:01");

        assertThat(finish("09:00", desk)).isEmpty();
        assertThat(finish("10:01", elsewhere)).isEmpty();
    }

    @Test
    void reservationThatEndsBeforeTheDeadlineLeavesASeatToClear() {
        Reservation desk = sits(campus.ann, DESK, "09:10");
        accepted(campus.ben.reserves(DESK, campus.from("10:00", "12:00")));
        campus.waitsUntil("09:00");
        finish("09:00", desk);
        campus.waitsUntil("09:10");

        assertThat(toClear().orElseThrow().releaseTime()).isEmpty();
        assertThat(toClear().orElseThrow().nextStart()).contains(campus.at("10:00"));

        accepted(campus.ann.sitsDown(DESK, campus.at("10:00")));
        assertThat(toClear()).as("the holder is back").isEmpty();
    }

    @Test
    void checkOutLeavesNothingToClear() {
        Reservation desk = sits(campus.ann, DESK, "12:00");
        campus.waitsUntil("09:00");
        finish("09:00", desk);
        accepted(campus.ann.does(new LibraryCommand.End(desk.id())));

        assertThat(toClear()).isEmpty();
    }

    @Test
    void roundAddsOneAnonymousRow() {
        Reservation desk = sits(campus.ann, DESK, "12:00");
        campus.waitsUntil("10:05");
        campus.library.does(new PresenceCommand.FinishRound(
                area,
                campus.at("09:55"),
                2,
                1,
                List.of(new PresenceCommand.EmptySeat(desk.id(), campus.at("10:00"))),
                1));

        List<DayTotals> totals = campus.library.events.stream()
                .filter(NameRetentionEvent.TotalsAdded.class::isInstance)
                .flatMap(event -> ((NameRetentionEvent.TotalsAdded) event).totals().stream())
                .toList();
        assertThat(totals).singleElement().satisfies(row -> {
            assertThat(row.area()).isEqualTo(area);
            assertThat(row.day()).hasToString("2026-03-02");
            assertThat(row.figures())
                    .isEqualTo(Map.of(
                            Figure.ROUNDS, Map.of(9, 1L),
                            Figure.ROUND_SEATS, Map.of(9, 2L),
                            Figure.ROUND_CHECKED_IN, Map.of(9, 1L),
                            Figure.ROUND_EMPTY, Map.of(9, 1L),
                            Figure.ROUND_UNRESERVED, Map.of(9, 1L)));
        });
    }

    @Test
    void roundNeedsStaffAndAnArea() {
        refused(Refusal.NOT_ALLOWED, campus.ann.does(round(area, "08:00")));
        refused(Refusal.AREA_UNKNOWN, campus.library.does(round(new Scope(area.branch(), ""), "08:00")));
        refused(Refusal.AREA_UNKNOWN, campus.library.does(round(new Scope(area.branch(), "Attic"), "08:00")));
    }

    private Reservation sits(Student student, SeatId seat, String until) {
        return accepted(campus.library.checkIn(accepted(student.reserves(seat, campus.from("08:00", until)))));
    }

    private List<Reservation> finish(String seenAt, Reservation... empty) {
        return ((Outcome.ReservedSeveral) campus.library.does(round(area, seenAt, empty))).reservations();
    }

    private LibraryCommand round(Scope place, String seenAt, Reservation... empty) {
        List<PresenceCommand.EmptySeat> seats = Stream.of(empty)
                .map(each -> new PresenceCommand.EmptySeat(each.id(), campus.at(seenAt)))
                .toList();
        return new PresenceCommand.FinishRound(place, campus.at(seenAt), 2, seats.size(), seats, 0);
    }

    private Optional<AbandonedSeat> toClear() {
        return AbandonedSeat.of(campus.library.state.schedule(DESK).orElseThrow(), campus.library.now());
    }
}
