package dlsms.term.judge;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.User;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks {@link Promise#LOSSES_COST_NOTHING}. */
final class LossCheck {

    private final Observations seen;
    private final Set<ReservationId> lostStays = new TreeSet<>();
    private final Map<ReservationId, Integer> priorityOfWin = new TreeMap<>();
    private final Map<UserId, Integer> priorities = new TreeMap<>();
    private final Map<ReservationId, Integer> returnedPriority = new TreeMap<>();

    LossCheck(Observations seen) {
        this.seen = seen;
    }

    void check(Step step) {
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation reservation = change.record();
            if (step.command() instanceof DrawCommand.ServeDraw
                    && change.before().isEmpty()) {
                priorityOfWin.put(
                        reservation.stayId(),
                        Optional.ofNullable(priorities.remove(reservation.user()))
                                .orElse(0));
            } else if (isTakenAway(step, change)) {
                lostStays.add(reservation.stayId());
                checkPriority(reservation);
            } else if (step.command() instanceof SeatCommand.Cancel
                    && !step.isBy(reservation.user())
                    && change.cause() == Cause.CANCELLED) {
                checkPriority(reservation);
            }
            checkUndo(step, change);
        }
        step.changes(User.class)
                .forEach(change -> priorities.put(
                        change.record().id(),
                        change.record().standing().history().drawLosses()));
        if (step.outcome() instanceof Outcome.Rejected why
                && why.refusal() == Refusal.DAY_HAS_ENOUGH
                && step.command() instanceof SeatCommand.ReserveAny any
                && any.together() == 1) {
            checkCount(any.wish(), why.limit().orElseThrow().max());
        }
    }

    private boolean isTakenAway(Step step, Step.Change<Reservation> change) {
        Reservation over = change.record();
        boolean isByClosure = step.command() instanceof SeatCommand.ChangeSeat
                || step.command() instanceof SeatCommand.SetOpeningHours;
        boolean isGivenBackUnusable = over.details().problem().isPresent()
                && over.details().stay().givenBack().isPresent()
                && !seen.wasGivenBackLate(over);
        return !over.status().isOpen() && !over.isContinued() && (isByClosure || isGivenBackUnusable);
    }

    /** An undo spends the priority that giving the seat back has returned, and no other. */
    private void checkUndo(Step step, Step.Change<Reservation> change) {
        Reservation stay = change.record();
        int before = priorities.getOrDefault(stay.user(), 0);
        int gained = seen.standing(stay.user()).history().drawLosses() - before;
        if (step.command() instanceof SeatCommand.Cancel || step.command() instanceof SeatCommand.End) {
            returnedPriority.put(stay.stayId(), gained);
            if (gained > 0
                    && stay.checkedIn().isPresent()
                    && step.time().isAfter(stay.staySlot().start().plus(Duration.ofHours(1)))) {
                seen.found(Promise.EQUAL_CHANCES, "a win that was used returns its priority", stay.user(), stay.id());
            }
        } else if (change.cause() == Cause.UNDONE && change.before().isEmpty()) {
            lostStays.remove(stay.stayId()); // its user has taken the seat again
            int returned = returnedPriority.getOrDefault(stay.stayId(), 0);
            if (-gained > returned || gained == 0 && returned > 0 && before >= returned) {
                seen.found(
                        Promise.LOSSES_COST_NOTHING,
                        "an undo doesn't restore the priority",
                        stay.user(),
                        "reservation " + stay.id());
            }
        }
    }

    private void checkPriority(Reservation lost) {
        int spent = Optional.ofNullable(priorityOfWin.remove(lost.stayId())).orElse(0);
        if (lost.checkedIn().isEmpty() && seen.standing(lost.user()).history().drawLosses() < spent) {
            seen.found(
                    Promise.LOSSES_COST_NOTHING,
                    "a win that the library cancels uses up the priority",
                    lost.user(),
                    "reservation " + lost.id());
        }
    }

    private void checkCount(SeatWish wish, long max) {
        Calendar calendar =
                seen.state.calendars().at(wish.preferences().getFirst().place());
        var days = new Slot(
                calendar.begin(calendar.day(wish.slot().start())),
                calendar.begin(calendar.day(wish.slot().end()).plusDays(1)));
        long stays = seen.reservationsOf(wish.user()).stream()
                .filter(each -> each.slot().overlaps(days))
                .map(Reservation::stayId)
                .distinct()
                .filter(stay -> !lostStays.contains(stay))
                .count();
        if (stays < max) {
            seen.found(
                    Promise.LOSSES_COST_NOTHING,
                    "a seat that was taken away counts towards the day's reservations",
                    wish.user(),
                    wish.slot());
        }
    }
}
