package dlsms.sample;

import dlsms.sample.Steps.Held;
import dlsms.sample.Visit.Fate;
import dlsms.sample.Visit.Place;
import dlsms.wire.v1.Reservation.Status;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/**
 * Carries out the {@link DayPlan}: simulated users reserve, check in, take breaks, cancel or fail to show up. Not
 * thread-safe.
 */
final class Visitors {

    private static final Duration BREAK = Duration.ofMinutes(18);

    private final Steps steps;
    private final List<Place> places;
    private final Agenda agenda = new Agenda();
    private final DemoActivity activity;
    private final Instant began;

    /** Creates a simulation that continues from the reservations of an earlier run, if any. */
    Visitors(Calls calls, List<Place> places) {
        this.steps = new Steps(calls);
        this.places = places;
        this.began = calls.now();
        this.activity = new DemoActivity(steps, agenda);
    }

    /**
     * Seats the users who should be present now, starting with the first room. {@link #act} performs all later actions.
     */
    void begin() {
        steps.waiting().stream()
                .filter(entry -> People.isOne(entry.getStudentId()))
                .forEach(steps::stopWaiting);
        var booked = new Booked(steps.calls(), began.minus(Duration.ofDays(1)), began.plus(Duration.ofDays(3)));
        LocalDate today = DayPlan.day(began);
        DayPlan.visits(places, today.minusDays(1), today.plusDays(2))
                .filter(visit -> visit.end().isAfter(began))
                .sorted(Comparator.comparing((Visit visit) -> visit.start().isAfter(began))
                        .thenComparing(visit -> visit.place().room() != Rooms.FIRST))
                .forEach(visit ->
                        booked.of(visit).ifPresentOrElse(one -> resume(visit, one, booked), () -> plan(visit)));
        planAhead(today.plusDays(3));
        activity.begin();
    }

    /** Performs the actions that are due by {@code until}. */
    void act(Instant until) {
        agenda.runUntil(until);
    }

    private void planAhead(LocalDate day) {
        agenda.at(day.atStartOfDay(DayPlan.ZONE).toInstant().minus(DayPlan.AHEAD_MAX), () -> {
            DayPlan.visits(places, day, day).forEach(this::plan);
            planAhead(day.plusDays(1));
        });
    }

    private void plan(Visit visit) {
        if (!visit.comes() && visit.decided().isBefore(began)) {
            return;
        }
        if (visit.start().isBefore(began)) {
            steps.reserve(visit).ifPresent(held -> follow(visit, held));
        } else if (visit.sitsDown()) {
            agenda.at(
                    visit.start(),
                    () -> steps.sitDown(visit.studentId(), visit.place().seat(), visit.end())
                            .ifPresent(held -> stay(visit, held)));
        } else {
            agenda.at(visit.booked(), () -> steps.reserve(visit).ifPresent(held -> follow(visit, held)));
        }
    }

    private void resume(Visit visit, Booked.One one, Booked booked) {
        var held = new Held(one.id(), one.studentId(), visit.place().seat(), one.end());
        if (one.status() == Status.CONFIRMED) {
            follow(visit, held);
        } else if (one.status() == Status.CHECKED_IN) {
            stay(visit, held);
        } else if (one.status() == Status.COMPLETED && visit.place().room() == Rooms.FIRST) {
            booked.successor(visit)
                    .map(next -> new Held(next.id(), next.studentId(), held.seat(), next.end()))
                    .or(() -> steps.sitDown(activity.nextPerson(), held.seat(), visit.end()))
                    .ifPresent(activity::seated);
        }
    }

    private void follow(Visit visit, Held held) {
        if (visit.fate() == Fate.CANCELLED) {
            agenda.at(visit.decided(), () -> steps.cancel(held));
        } else if (visit.comes() && visit.decided().isBefore(began)) {
            come(visit, held);
        } else if (visit.comes()) {
            agenda.at(visit.decided(), () -> come(visit, held));
        }
        if (visit.people() > 1 && held.id() % 3 == 0 && visit.start().isAfter(began)) {
            steps.waitFor(activity.nextPerson(), held.seat(), visit.start(), visit.end())
                    .ifPresent(entry -> agenda.at(visit.decided(), () -> steps.stopWaiting(entry)));
        }
    }

    private void come(Visit visit, Held held) {
        if (steps.checkIn(held)) {
            stay(visit, held);
        }
    }

    /** Simulates a user's stay. Half of the users who stay for two hours or more take a break. */
    private void stay(Visit visit, Held held) {
        if (visit.place().room() == Rooms.FIRST) {
            activity.seated(held);
        }
        long seconds = Duration.between(visit.start(), visit.end()).toSeconds();
        Instant leaves = visit.start().plusSeconds(new Random(held.id()).nextLong(seconds / 3, seconds * 2 / 3));
        if (seconds >= 7_200
                && held.id() % 2 == 0
                && leaves.plus(BREAK).isAfter(steps.calls().now())) {
            agenda.at(leaves, () -> steps.stepAway(held));
            agenda.at(leaves.plus(BREAK), () -> steps.checkIn(held));
        }
    }
}
