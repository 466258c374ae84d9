package dlsms.term.judge;

import dlsms.core.model.Cause;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks {@link Promise#LOSSES_COST_NOTHING} for quotas and the priority in the draw. A quota may still refuse because
 * of the part of a lost stay that was used ({@link PromiseLimit#USE_COUNTS}).
 */
final class LossCheck {

    private static final Duration WIN_USED_AFTER = Duration.ofMinutes(30);

    private final Observations observations;
    private final Map<ReservationId, Integer> priorityOfWin = new TreeMap<>();
    private final Map<UserId, Integer> priorities = new TreeMap<>();
    private final Map<ReservationId, Integer> returnedPriority = new TreeMap<>();

    LossCheck(Observations seen) {
        this.observations = seen;
    }

    void check(Step step) {
        for (Losses.Loss loss : observations.losses.latest()) {
            if (!loss.after().status().isOpen()) {
                checkPriority(step, loss.after());
                tryToReserveAgain(step, loss.before());
            }
        }
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation reservation = change.record();
            if (step.command() instanceof DrawCommand.ServeDraw
                    && change.before().isEmpty()) {
                priorityOfWin.put(
                        reservation.stayId(),
                        Optional.ofNullable(priorities.remove(reservation.user()))
                                .orElse(0));
            }
            checkUndo(step, change);
        }
        step.changes(User.class)
                .forEach(change -> priorities.put(
                        change.record().id(),
                        change.record().details().history().drawLosses()));
    }

    /** Does what the message suggests, as a dry run whose answer {@link RefusalCheck} judges. */
    private void tryToReserveAgain(Step step, Reservation lost) {
        observations.mayHaveSeatLike(
                lost.user(),
                lost.seat(),
                step.remainder(lost.slot()),
                new PartyRequest(lost.party().people(), List.of()));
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

    private void checkPriority(Step step, Reservation lost) {
        int spent = Optional.ofNullable(priorityOfWin.remove(lost.stayId())).orElse(0);
        boolean wasUsed = lost.checkedIn().isPresent()
                && !step.time().isBefore(lost.staySlot().start().plus(WIN_USED_AFTER));
        if (observations.accountDetails(lost.user()).history().drawLosses() < spent
                && !observations.excuses(Exemption.WIN_USED, wasUsed)) {
            observations.report(
                    Promise.LOSSES_COST_NOTHING,
                    "a win that the library cancels uses up the priority",
                    lost.user(),
                    "reservation " + lost.id());
        }
    }
}
