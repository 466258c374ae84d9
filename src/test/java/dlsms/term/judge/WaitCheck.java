package dlsms.term.judge;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.WaitlistId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks one part of {@link Promise#REQUESTS_ARE_ANSWERED}: people hear when the time that they wait for has passed,
 * and when staff close or change the seat that they wait for.
 */
final class WaitCheck {

    private final Observations observations;

    /** The entries that wait for a time, and have not been told that it has passed. */
    private final Map<WaitlistId, WaitlistEntry> awaitingTime = new TreeMap<>();

    private Instant previousStepTime = Instant.MIN;

    WaitCheck(Observations observations) {
        this.observations = observations;
    }

    void check(Step step) {
        checkUntold(step);
        recordExpiry(step);
        Map<SeatId, Seat> seatsBefore = new TreeMap<>();
        for (Step.Change<Seat> change : step.changes(Seat.class)) {
            change.before().ifPresent(before -> seatsBefore.putIfAbsent(before.id(), before));
        }
        if (!seatsBefore.isEmpty()) {
            observations.state.waitlist().all().stream()
                    .filter(entry -> entry.notified().isEmpty() && !Waiting.isOver(entry, step.time()))
                    .filter(entry -> !step.isBy(entry.user()) && !step.notifies(entry.user()))
                    .filter(entry -> step.added(WaitlistEntry.class).stream()
                            .noneMatch(added -> added.id().equals(entry.id())))
                    .forEach(entry -> checkAwaitedSeats(entry, seatsBefore));
        }
    }

    private void recordExpiry(Step step) {
        for (Step.Change<WaitlistEntry> change : step.changes(WaitlistEntry.class)) {
            WaitlistEntry entry = change.record();
            boolean isTold =
                    Waiting.isOver(entry, step.time()) && step.notifies(entry.user(), PersonalNotice.Kind.WAIT_EXPIRED);
            boolean waits = change.after().isPresent() && entry.notified().isEmpty() && !isTold;
            if (!waits) {
                awaitingTime.remove(entry.id());
            } else if (entry.desired().isPresent() && !Waiting.isOver(entry, step.time())) {
                awaitingTime.put(entry.id(), entry);
            }
        }
    }

    /** The system was running at the previous step, and does all that is due before the clock moves on. */
    private void checkUntold(Step step) {
        if (step.time().isAfter(previousStepTime)) {
            List<WaitlistEntry> untold = awaitingTime.values().stream()
                    .filter(entry -> Waiting.isOver(entry, previousStepTime))
                    .toList();
            for (WaitlistEntry entry : untold) {
                report("the time of a waitlist entry passes without a word", entry);
                awaitingTime.remove(entry.id());
            }
        }
        previousStepTime = step.time();
    }

    private void checkAwaitedSeats(WaitlistEntry entry, Map<SeatId, Seat> seatsBefore) {
        Stream<Seat> before =
                observations.state.seats().stream().map(seat -> seatsBefore.getOrDefault(seat.id(), seat));
        if (before.anyMatch(seat -> couldServe(seat, entry))
                && observations.state.seats().stream().noneMatch(seat -> couldServe(seat, entry))) {
            report("the last seat that somebody waits for closes or changes without a word", entry);
        }
        entry.seat()
                .map(seatsBefore::get)
                .filter(old -> !observations.seat(old.id()).features().containsAll(old.features()))
                .ifPresent(_ -> report("an awaited seat loses a feature without a word", entry));
    }

    /** Returns whether the entry could get the seat, if its holder gave it up. */
    private boolean couldServe(Seat seat, WaitlistEntry entry) {
        if (!Waiting.matches(entry, seat) || seat.details().retired()) {
            return false;
        }
        if (entry.desired().isEmpty()) {
            return !seat.isClosedIndefinitelyBefore(Instant.MAX);
        }
        Slot wanted = Waiting.wantedTime(observations, entry, seat.id(), new Slot(observations.now(), Instant.MAX));
        Slot start = entry.end().isPresent()
                ? wanted
                : new Slot(wanted.start(), wanted.start().plusNanos(1_000));
        return !seat.isClosed(start)
                && observations.calendar(seat.id()).isOpen(start.start(), start.end())
                && (entry.end().isEmpty() || Waiting.mayJoin(observations, entry, seat.id(), wanted));
    }

    private void report(String what, WaitlistEntry entry) {
        observations.report(Promise.REQUESTS_ARE_ANSWERED, what, entry.user(), "entry " + entry.id());
    }
}
