package dlsms.term.judge;

import dlsms.core.model.Cause;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Checks {@link Promise#NO_UNFAIR_PENALTY}. */
final class PenaltyCheck {

    private final Observations observations;

    /** Reservations that were released although their user did as told. A late gate report may yet undo that. */
    private final List<Reservation> suspectReleases = new ArrayList<>();

    PenaltyCheck(Observations seen) {
        this.observations = seen;
    }

    void check(Step step) {
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation released = change.record();
            if ((change.cause() == Cause.NO_SHOW || change.cause() == Cause.STAYED_AWAY) && hasComplied(released)) {
                suspectReleases.add(released);
                if (observations.groundTruth.isInUse(released.id()) && areGatesUpToDate(released)) {
                    report("a seat is released while it is in use", released);
                }
            }
        }
        suspectReleases.removeIf(released -> {
            boolean isFinal = areGatesUpToDate(released);
            if (isFinal && isPenalized(released)) {
                report("a penalty " + circumstances(released), released);
            }
            return isFinal;
        });
    }

    void checkHolders(Reservation arriving, ReservationId sitting, Instant time) {
        observations
                .state
                .reservation(sitting)
                .filter(other -> other.status() == Reservation.Status.CHECKED_IN
                        && other.slot().end().isAfter(time)
                        && !other.stayId().equals(arriving.stayId())
                        && !other.user().equals(arriving.user()))
                .ifPresent(other -> observations.report(
                        Promise.NO_UNFAIR_PENALTY,
                        "two valid holders meet at one seat",
                        arriving.user(),
                        "reservations %s and %s, %s".formatted(arriving.id(), other.id(), other.slot())));
    }

    /** Several seats with the same start count as one no-show, so the user must have followed for all of them. */
    private boolean hasComplied(Reservation released) {
        return observations.reservationsOf(released.user()).stream()
                        .filter(each -> each.user().equals(released.user())
                                && each.slot().start().equals(released.slot().start()))
                        .allMatch(each -> observations.groundTruth.hasComplied(each.user(), each.stayId()))
                && released.members().stream()
                        .noneMatch(member -> observations.accountDetails(member).isBlocked());
    }

    private boolean areGatesUpToDate(Reservation reservation) {
        return reservation.members().stream().noneMatch(observations.groundTruth::hasUnreportedPassage);
    }

    private boolean isPenalized(Reservation released) {
        Instant start = released.slot().start();
        return observations.accountDetails(released.user()).penalties().stream()
                .anyMatch(each -> each.noShows().contains(start)
                        || each.suspensionCauses().contains(start));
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

    private void report(String what, Reservation reservation) {
        observations.report(Promise.NO_UNFAIR_PENALTY, what, reservation.user(), "reservation " + reservation.id());
    }
}
