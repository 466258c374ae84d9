package dlsms.term.judge;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Cause;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.User;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks {@link Promise#LOSSES_COST_NOTHING}. */
final class LossCheck {

    private final Observations observations;
    private final Set<ReservationId> lostStays = new TreeSet<>();
    private final Map<ReservationId, Integer> priorityOfWin = new TreeMap<>();
    private final Map<UserId, Integer> priorities = new TreeMap<>();
    private final Map<ReservationId, Integer> returnedPriority = new TreeMap<>();

    LossCheck(Observations seen) {
        this.observations = seen;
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
            } else if (step.command() instanceof LibraryCommand.Cancel
                    && !step.isBy(reservation.user())
                    && change.cause() == Cause.CANCELLED) {
                checkPriority(reservation);
            }
            checkUndo(step, change);
        }
        step.changes(User.class)
                .forEach(change -> priorities.put(
                        change.record().id(),
                        change.record().details().history().drawLosses()));
        if (step.outcome() instanceof Outcome.Rejected why
                && why.refusal() == Refusal.DAY_HAS_ENOUGH
                && step.command() instanceof LibraryCommand.ReserveAny any
                && any.together() == 1) {
            checkCount(any.criteria(), why.limit().orElseThrow().max());
        }
    }

    private boolean isTakenAway(Step step, Step.Change<Reservation> change) {
        Reservation over = change.record();
        boolean isByClosure = step.command() instanceof LibraryCommand.ChangeSeat
                || step.command() instanceof LibraryCommand.SetOpeningHours;
        boolean isGivenBackUnusable = over.details().problem().isPresent()
                && over.details().stay().relinquishedAt().isPresent()
                && !observations.wasRelinquishedLate(over);
        return !over.status().isOpen() && !over.isContinued() && (isByClosure || isGivenBackUnusable);
    }

    /** An undo spends the priority that giving the seat back has returned, and no other. */
    private void checkUndo(Step step, Step.Change<Reservation> change) {
        Reservation stay = change.record();
        int before = priorities.getOrDefault(stay.user(), 0);
        int gained = observations.accountDetails(stay.user()).history().drawLosses() - before;
        if (step.command() instanceof LibraryCommand.Cancel || step.command() instanceof LibraryCommand.End) {
            returnedPriority.put(stay.stayId(), gained);
            deductFromOwedPriority(stay, gained);
            if (gained > 0
                    && stay.checkedIn().isPresent()
                    && step.time().isAfter(stay.staySlot().start().plus(Duration.ofHours(1)))) {
                observations.report(
                        Promise.EQUAL_CHANCES, "a win that was used returns its priority", stay.user(), stay.id());
            }
        } else if (change.cause() == Cause.UNDONE && change.before().isEmpty()) {
            lostStays.remove(stay.stayId()); // its user has taken the seat again
            deductFromOwedPriority(stay, gained);
            int returned = returnedPriority.getOrDefault(stay.stayId(), 0);
            if (-gained > returned || gained == 0 && returned > 0 && before >= returned) {
                observations.report(
                        Promise.LOSSES_COST_NOTHING,
                        "an undo doesn't restore the priority",
                        stay.user(),
                        "reservation " + stay.id());
            }
        }
    }

    /** Returned priority is owed again only to the extent that an undo takes it back, which is a negative gain. */
    private void deductFromOwedPriority(Reservation stay, int gained) {
        priorityOfWin.computeIfPresent(stay.stayId(), (id, owed) -> owed - gained);
    }

    private void checkPriority(Reservation lost) {
        int spent = Optional.ofNullable(priorityOfWin.remove(lost.stayId())).orElse(0);
        if (lost.checkedIn().isEmpty()
                && observations.accountDetails(lost.user()).history().drawLosses() < spent) {
            observations.report(
                    Promise.LOSSES_COST_NOTHING,
                    "a win that the library cancels uses up the priority",
                    lost.user(),
                    "reservation " + lost.id());
        }
    }

    private void checkCount(SeatCriteria wish, long max) {
        Calendar calendar =
                observations.state.calendars().at(wish.preferences().getFirst().place());
        var days = new Slot(
                calendar.startOfDay(calendar.day(wish.slot().start())),
                calendar.startOfDay(calendar.day(wish.slot().end()).plusDays(1)));
        long stays = observations.reservationsOf(wish.user()).stream()
                .filter(each -> each.slot().overlaps(days))
                .map(Reservation::stayId)
                .distinct()
                .filter(stay -> !lostStays.contains(stay))
                .count();
        if (stays < max) {
            observations.report(
                    Promise.LOSSES_COST_NOTHING,
                    "a seat that was taken away counts towards the day's reservations",
                    wish.user(),
                    wish.slot());
        }
    }
}
