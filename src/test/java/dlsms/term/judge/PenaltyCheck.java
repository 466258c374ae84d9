package dlsms.term.judge;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.value.ReservationId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Checks {@link Promise#NO_UNFAIR_PENALTY}. */
final class PenaltyCheck {

    private final Observations seen;

    /** Reservations that were released although their user did as told. A late gate report may yet undo that. */
    private final List<Reservation> doubtful = new ArrayList<>();

    PenaltyCheck(Observations seen) {
        this.seen = seen;
    }

    void check(Step step) {
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation released = change.record();
            if ((change.cause() == Cause.NO_SHOW || change.cause() == Cause.STAYED_AWAY) && hasFollowed(released)) {
                doubtful.add(released);
                if (seen.facts.isInUse(released.id()) && areGatesUpToDate(released)) {
                    found("a seat is released while it is in use", released);
                }
            }
        }
        doubtful.removeIf(released -> {
            boolean isFinal = areGatesUpToDate(released);
            if (isFinal && isPenalized(released)) {
                found("a penalty " + circumstances(released), released);
            }
            return isFinal;
        });
    }

    void checkHolders(Reservation arriving, ReservationId sitting, Instant time) {
        seen.state
                .reservation(sitting)
                .filter(other -> other.status() == Reservation.Status.CHECKED_IN
                        && other.slot().end().isAfter(time)
                        && !other.stayId().equals(arriving.stayId())
                        && !other.user().equals(arriving.user()))
                .ifPresent(other -> seen.found(
                        Promise.NO_UNFAIR_PENALTY,
                        "two valid holders meet at one seat",
                        arriving.user(),
                        "reservations %s and %s, %s".formatted(arriving.id(), other.id(), other.slot())));
    }

    /** Several seats with the same start count as one no-show, so the user must have followed for all of them. */
    private boolean hasFollowed(Reservation released) {
        return seen.reservationsOf(released.user()).stream()
                        .filter(each -> each.user().equals(released.user())
                                && each.slot().start().equals(released.slot().start()))
                        .allMatch(each -> seen.facts.hasFollowed(each.user(), each.stayId()))
                && released.members().stream()
                        .noneMatch(member -> seen.standing(member).blocked());
    }

    private boolean areGatesUpToDate(Reservation reservation) {
        return reservation.members().stream().noneMatch(seen.facts::hasUnreportedPassage);
    }

    private boolean isPenalized(Reservation released) {
        Instant start = released.slot().start();
        return seen.standing(released.user()).penalties().stream()
                .anyMatch(each ->
                        each.noShows().contains(start) || each.pausedFor().contains(start));
    }

    private static String circumstances(Reservation released) {
        if (released.details().source().isPresent()) {
            return "for an imported reservation";
        }
        if (released.created().isAfter(released.slot().start().plus(Duration.ofMinutes(1)))) {
            return "for a seat that was given after its start";
        }
        return (released.status() == Reservation.Status.NO_SHOW ? "for a no-show" : "for leaving")
                + (released.party().people() > 1 ? " by a group" : "") + " that did not happen";
    }

    private void found(String what, Reservation reservation) {
        seen.found(Promise.NO_UNFAIR_PENALTY, what, reservation.user(), "reservation " + reservation.id());
    }
}
