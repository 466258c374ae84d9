package dlsms.sample;

import dlsms.sample.StudentActions.HeldReservation;
import dlsms.sample.Visit.Outcome;
import dlsms.sample.Visit.SampleSeat;
import dlsms.wire.v1.Reservation.Status;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/**
 * Carries out the {@link DayPlan}: simulated users reserve, check in, take breaks, cancel or fail to show up. Not
 * thread-safe.
 */
final class VisitorSimulation {

    private static final Duration BREAK_DURATION = Duration.ofMinutes(18);

    /** A wait counts in the reports only when it is over, so the first ones end soon. */
    private static final Duration FIRST_WAIT_DURATION = Duration.ofMinutes(1);

    /** The shortest period that the sample's rules allow. It may have begun already. */
    private static final Duration PERIOD_MIN = Duration.ofMinutes(15);

    private static final Duration WAIT_DURATION = Duration.ofHours(1);

    /** One student waits for this many taken seats, or fewer. */
    private static final int SEATS_PER_WAITING_STUDENT = 8;

    private final StudentActions actions;
    private final List<SampleSeat> sampleSeats;
    private final Agenda agenda = new Agenda();
    private final DemoActivity activity;
    private final Instant startTime;

    /** Creates a simulation that continues from the reservations of an earlier run, if any. */
    VisitorSimulation(SampleClient client, List<SampleSeat> sampleSeats) {
        this.actions = new StudentActions(client);
        this.sampleSeats = sampleSeats;
        this.startTime = client.now();
        this.activity = new DemoActivity(actions, agenda);
    }

    /**
     * Seats the users who should be present now, starting with the first room. {@link #runUntil} performs all later
     * actions.
     */
    void begin() {
        actions.listWaitlist().stream()
                .filter(entry -> SampleStudents.isSimulated(entry.getStudentId()))
                .forEach(actions::leaveWaitlist);
        var existingReservations = new ExistingReservations(
                actions.client(), startTime.minus(Duration.ofDays(1)), startTime.plus(Duration.ofDays(3)));
        LocalDate today = DayPlan.toLocalDate(startTime);
        DayPlan.planVisits(sampleSeats, today.minusDays(1), today.plusDays(2))
                .filter(visit -> visit.end().isAfter(startTime))
                .sorted(Comparator.comparing((Visit visit) -> visit.start().isAfter(startTime))
                        .thenComparing(visit -> visit.place().room() != Rooms.FIRST_ROOM))
                .forEach(visit -> existingReservations
                        .find(visit)
                        .ifPresentOrElse(
                                storedReservation -> resume(visit, storedReservation, existingReservations),
                                () -> scheduleVisit(visit)));
        scheduleDayPlanning(today.plusDays(3));
        waitForTakenSeats(FIRST_WAIT_DURATION);
        activity.begin();
    }

    /** Lets students wait in vain, the more the fuller the quiet rooms are. */
    private void waitForTakenSeats(Duration duration) {
        Instant now = actions.client().now();
        Instant end = now.plus(duration);
        Instant start = Collections.min(List.of(now, end.minus(PERIOD_MIN)));
        LocalDate today = DayPlan.toLocalDate(now);
        List<Visit> stays = DayPlan.planVisits(sampleSeats, today.minusDays(1), today)
                .filter(visit -> visit.showsUp()
                        && !visit.start().isAfter(now)
                        && !visit.end().isBefore(end))
                .filter(visit -> visit.place().room().occupancy().isQuiet())
                .toList();
        for (int index = 0; index < stays.size(); index += SEATS_PER_WAITING_STUDENT) {
            actions.joinWaitlist(
                    activity.nextIdleStudent(), stays.get(index).place().seat(), start, end);
        }
        agenda.schedule(end, () -> waitForTakenSeats(WAIT_DURATION));
    }

    /** Performs the actions that are due by {@code until}. */
    void runUntil(Instant until) {
        agenda.runUntil(until);
    }

    private void scheduleDayPlanning(LocalDate day) {
        agenda.schedule(day.atStartOfDay(DayPlan.ZONE).toInstant().minus(DayPlan.BOOKING_LEAD_TIME_MAX), () -> {
            DayPlan.planVisits(sampleSeats, day, day).forEach(this::scheduleVisit);
            scheduleDayPlanning(day.plusDays(1));
        });
    }

    private void scheduleVisit(Visit visit) {
        if (!visit.showsUp() && visit.outcomeAt().isBefore(startTime)) {
            return;
        }
        if (visit.start().isBefore(startTime)) {
            actions.reserve(visit).ifPresent(reservation -> scheduleOutcome(visit, reservation));
        } else if (visit.isWalkIn()) {
            agenda.schedule(
                    visit.start(),
                    () -> actions.sitDown(visit.studentId(), visit.place().seat(), visit.end())
                            .ifPresent(reservation -> scheduleStay(visit, reservation)));
        } else {
            agenda.schedule(
                    visit.bookedAt(),
                    () -> actions.reserve(visit).ifPresent(reservation -> scheduleOutcome(visit, reservation)));
        }
    }

    private void resume(
            Visit visit, ExistingReservations.Entry storedReservation, ExistingReservations existingReservations) {
        var reservation = new HeldReservation(
                storedReservation.id(),
                storedReservation.studentId(),
                visit.place().seat(),
                storedReservation.end());
        if (storedReservation.status() == Status.CONFIRMED) {
            scheduleOutcome(visit, reservation);
        } else if (storedReservation.status() == Status.CHECKED_IN) {
            scheduleStay(visit, reservation);
        } else if (storedReservation.status() == Status.COMPLETED
                && visit.place().room() == Rooms.FIRST_ROOM) {
            existingReservations
                    .findSuccessor(visit)
                    .map(successor -> new HeldReservation(
                            successor.id(), successor.studentId(), reservation.seatId(), successor.end()))
                    .or(() -> actions.sitDown(activity.nextIdleStudent(), reservation.seatId(), visit.end()))
                    .ifPresent(activity::recordSeated);
        }
    }

    private void scheduleOutcome(Visit visit, HeldReservation reservation) {
        if (visit.outcome() == Outcome.CANCELLED) {
            agenda.schedule(visit.outcomeAt(), () -> actions.cancel(reservation));
        } else if (visit.showsUp() && visit.outcomeAt().isBefore(startTime)) {
            arrive(visit, reservation);
        } else if (visit.showsUp()) {
            agenda.schedule(visit.outcomeAt(), () -> arrive(visit, reservation));
        }
        if (visit.groupSize() > 1 && reservation.id() % 3 == 0 && visit.start().isAfter(startTime)) {
            actions.joinWaitlist(activity.nextIdleStudent(), reservation.seatId(), visit.start(), visit.end())
                    .ifPresent(entry -> agenda.schedule(visit.outcomeAt(), () -> actions.leaveWaitlist(entry)));
        }
    }

    private void arrive(Visit visit, HeldReservation reservation) {
        if (actions.checkIn(reservation)) {
            scheduleStay(visit, reservation);
        }
    }

    /** Simulates a user's stay. Half of the users who stay for two hours or more take a break. */
    private void scheduleStay(Visit visit, HeldReservation reservation) {
        if (visit.place().room() == Rooms.FIRST_ROOM) {
            activity.recordSeated(reservation);
        }
        long staySeconds = Duration.between(visit.start(), visit.end()).toSeconds();
        Instant breakStart =
                visit.start().plusSeconds(new Random(reservation.id()).nextLong(staySeconds / 3, staySeconds * 2 / 3));
        if (staySeconds >= 7_200
                && reservation.id() % 2 == 0
                && breakStart.plus(BREAK_DURATION).isAfter(actions.client().now())) {
            agenda.schedule(breakStart, () -> actions.stepAway(reservation));
            agenda.schedule(breakStart.plus(BREAK_DURATION), () -> actions.checkIn(reservation));
        }
    }
}
