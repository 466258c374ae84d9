package dlsms.feature.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.NameRetentionCodec;
import dlsms.core.hours.Hours;
import dlsms.core.hours.LocalDays;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.DayTotals;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.ReservationFigures;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.state.BranchHistory;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ReportsTest {

    /** The start of a Monday at UTC+2. The branch opens from 8:00 to 12:00. */
    private static final Instant MIDNIGHT = Instant.parse("2026-06-28T22:00:00Z");

    private static final ZoneOffsets ZONE =
            new ZoneOffsets("Here", "", List.of(new ZoneOffsets.Change(Instant.EPOCH, 7_200)), Instant.MAX);

    private static final Hours HOURS = new Hours(
            Arrays.stream(DayOfWeek.values())
                    .collect(Collectors.toMap(
                            Function.identity(),
                            day -> List.of(new OpenSpan(480, 720)),
                            (one, other) -> one,
                            TreeMap::new)),
            new TreeMap<>());

    private final BranchReport report =
            report(new Slot(MIDNIGHT, hour(24)), hour(24), List.of(seat(1, false), seat(2, false), seat(3, true)));

    /** Starts a report on a branch whose seats and hours have never changed. */
    private static BranchReport report(Slot period, Instant now, List<Seat> seats) {
        Calendars calendars = Calendars.NONE.with(new OpeningHours(1, Scope.ALL, Optional.of(ZONE), HOURS));
        var history = new BranchHistory(new BranchHistory.Present("Main", 1, calendars, true), subject -> List.of());
        return new BranchReport(period, now, seats, _ -> Optional.empty(), history);
    }

    private static Seat seat(int id, boolean closed) {
        return new Seat(new SeatId(id), "Main", "Silent", false, false, closed, "", SeatDetails.DEFAULT);
    }

    private static Instant hour(int local) {
        return MIDNIGHT.plus(Duration.ofHours(local));
    }

    private static Reservation reservation(int id, int from, int until, Status status, int camePastMinutes) {
        return new Reservation(
                new ReservationId(id),
                new UserId(1),
                new SeatId(1),
                new Slot(hour(from), hour(until)),
                status,
                MIDNIGHT,
                status == Status.NO_SHOW || status == Status.CANCELLED
                        ? Optional.empty()
                        : Optional.of(hour(from).plus(Duration.ofMinutes(camePastMinutes))),
                Optional.empty(),
                ReservationDetails.DEFAULT);
    }

    private SeatMinutes at(int hour) {
        return report.areas().getFirst().hours().get(new BranchReport.Hour(DayOfWeek.MONDAY, hour));
    }

    @Test
    void openMinutesCountOpenSeatsByLocalHour() {
        report.finish();
        assertThat(at(8).open()).isEqualTo(120);
        assertThat(report.areas().getFirst().total().open()).isEqualTo(2 * 4 * 60);
        assertThat(report.areas().getFirst().hours()).hasSize(4);
    }

    @Test
    void lentTimeIsCountedSeparatelyFromOpenTime() {
        List<Slot> twice = List.of(new Slot(hour(-100), hour(9)), new Slot(hour(11), hour(33)));
        List<Seat> seats = List.of(
                seat(1, false).withLentPeriods(twice),
                seat(2, false).withLentPeriods(List.of(new Slot(hour(-5), hour(500)))),
                seat(3, true).withLentPeriods(twice),
                seat(4, false).withLentPeriods(List.of(new Slot(hour(-50), hour(0)))));
        var days = report(new Slot(MIDNIGHT, hour(48)), hour(24), seats);
        var area = days.finish().areas().getFirst();
        assertThat(List.of(area.seats(), area.lentSeats())).containsExactly(2, 3);
        SeatMinutes all = area.total();
        assertThat(List.of(all.open(), all.pastOpen(), all.lent(), all.pastLent()))
                .containsExactly((5 + 8) * 60L, (2 + 4) * 60L, (3 + 8 + 3) * 60L, (2 + 4 + 2) * 60L);
        var day = LocalDate.of(2026, 6, 29);
        assertThat(UseSummary.of(days, day, day).lentMinutes()).isEqualTo(all.pastLent());
    }

    @Test
    void reportShowsTheMedianWaitingTime() {
        assertThat(report.finish().areas().getFirst().medianWait()).isEmpty();
        for (int minutes : new int[] {90, 5, 20}) {
            report.add(new NameRetentionCommand.Wait(new SeatId(1), hour(10), minutes));
        }
        assertThat(report.areas().getFirst().notifiedCount()).isEqualTo(3);
        assertThat(report.areas().getFirst().medianWait()).contains(Duration.ofMinutes(20));
    }

    @Test
    void usageCountsOnlyPastOpeningHours() {
        var morning = report(new Slot(MIDNIGHT, hour(48)), hour(9).plusSeconds(1_800), List.of(seat(1, false)));
        morning.add(reservation(1, 8, 11, Status.CHECKED_IN, 0));
        morning.add(reservation(2, 32, 33, Status.CONFIRMED, 0));
        var area = morning.finish().areas().getFirst();
        assertThat(List.of(
                        area.total().open(),
                        area.total().pastOpen(),
                        area.total().used()))
                .containsExactly(480L, 90L, 90L);
        assertThat(morning.days()).containsOnlyKeys(LocalDate.of(2026, 6, 29));
        assertThat(area.reservedSeats().histogram()).containsExactly(Duration.ofMinutes(90));
    }

    @Test
    void backToBackReservationsCountAsOneOccupiedSeat() {
        var counts = new ConcurrentSeatCounter(new Slot(hour(8), hour(12)));
        assertThat(counts.peak()).isEmpty();
        take(counts, 10, 14);
        take(counts, 6, 10);
        take(counts, 9, 10);
        take(counts, 13, 14);
        assertThat(counts.peak()).contains(new ConcurrentSeatCounter.Peak(2, hour(9)));
        assertThat(counts.histogram()).containsExactly(Duration.ofHours(3), Duration.ofHours(1));
    }

    private static void take(ConcurrentSeatCounter counts, int from, int until) {
        counts.addDelta(hour(from), 1);
        counts.addDelta(hour(until), -1);
    }

    private static Reservation of(int user, Status status) {
        return new Reservation(
                new ReservationId(user),
                new UserId(user),
                new SeatId(1),
                new Slot(hour(8), hour(9)),
                status,
                MIDNIGHT,
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT);
    }

    @Test
    void overnightReservationGivesTheSameReportFromDailyTotals() {
        Reservation night = reservation(1, 22, 27, Status.COMPLETED, 12);
        var sums = new DayTotals.Accumulator();
        new ReservationFigures(LocalDays.of(ZONE), hour(99), sums.tallyFor(new Scope("Main", "Silent")))
                .add(night, hour(22));
        for (Slot period :
                List.of(new Slot(hour(0), hour(24)), new Slot(hour(24), hour(48)), new Slot(hour(0), hour(48)))) {
            var named = report(period, hour(99), List.of(seat(1, true)));
            var nameless = report(period, hour(99), List.of(seat(1, true)));
            named.add(night);
            sums.toList().forEach(day -> nameless.add(NameRetentionCodec.decode(NameRetentionCodec.encode(day))));
            assertThat(nameless.finish().areas())
                    .usingRecursiveComparison()
                    .ignoringFields("availability")
                    .isEqualTo(named.finish().areas());
            assertThat(nameless.inUse().peak())
                    .isPresent()
                    .isEqualTo(named.inUse().peak());
            assertThat(nameless.attendance().trials())
                    .isEqualTo(named.attendance().trials());
        }
    }

    @Test
    void onlyTheGroupsWithTheMostNoShowsAreListed() {
        var attendance = new Attendance();
        for (int user = 1; user <= (Attendance.GROUPS_MAX + 1) * Attendance.GROUP_PEOPLE_MIN; user++) {
            attendance.add(
                    of(user, user == 9 ? Status.NO_SHOW : Status.COMPLETED), "g" + user % (Attendance.GROUPS_MAX + 1));
        }
        assertThat(attendance.countsByGroup())
                .hasSize(Attendance.GROUPS_MAX)
                .startsWith(new Attendance.Group("g9", new Attendance.Counts(4, 1, 0)));
    }

    @Test
    void lateCheckInReducesUsedMinutes() {
        report.add(reservation(1, 8, 10, Status.COMPLETED, 10));
        report.add(reservation(1, 8, 10, Status.COMPLETED, 10)); // a duplicate, which must count once
        assertThat(at(8).reserved()).isEqualTo(60);
        assertThat(at(8).used()).isEqualTo(50);
        assertThat(at(9).used()).isEqualTo(60);
        assertThat(report.areas().getFirst().reservations()).isEqualTo(1);
    }

    @Test
    void noShowCountsAsReservedUntilTheSeatIsReleased() {
        report.add(reservation(1, 8, 10, Status.NO_SHOW, -1));
        report.add(reservation(2, 10, 11, Status.CANCELLED, -1));
        report.add(reservation(3, -48, -47, Status.COMPLETED, 0)); // outside the report's period
        var area = report.areas().getFirst();
        assertThat(at(8).reserved()).isEqualTo(15);
        assertThat(area.total().reserved()).isEqualTo(15);
        assertThat(List.of(area.reservations(), area.used(), area.noShows(), area.cancelled()))
                .containsExactly(2, 0, 1, 1);
    }

    /** After an early check-in, the seat counts for the previous user until the new reservation starts. */
    @Test
    void timeBeforeAReservationStartsDoesNotCountAsUse() {
        report.add(reservation(1, 8, 10, Status.COMPLETED, 0));
        report.add(reservation(2, 10, 12, Status.COMPLETED, -60)); // checked in at 9:00
        assertThat(at(9).used()).isEqualTo(60);
        assertThat(report.areas().getFirst().total().used()).isEqualTo(240);
        assertThat(report.areas().getFirst().total().reserved()).isEqualTo(240);
    }

    @Test
    void reservationAfterANoShowCountsFromItsCreation() {
        report.add(reservation(1, 8, 10, Status.NO_SHOW, -1)); // released at 8:15
        var taken = hour(8).plus(Duration.ofMinutes(20));
        report.add(new Reservation(
                new ReservationId(2),
                new UserId(2),
                new SeatId(1),
                new Slot(hour(8).plus(Duration.ofMinutes(10)), hour(9)),
                Status.COMPLETED,
                taken,
                Optional.of(taken),
                Optional.empty(),
                ReservationDetails.DEFAULT));
        assertThat(at(8).reserved()).isEqualTo(15 + 40);
        assertThat(at(8).used()).isEqualTo(40);
    }
}
