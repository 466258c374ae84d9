package dlsms.term.judge;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.User;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks {@link Promise#NO_UNFAIR_PENALTY}. */
final class PenaltyCheck {

    private final Observations observations;

    /** Reservations that were released although their user did as told. A late gate report may yet undo that. */
    private final List<Reservation> suspectReleases = new ArrayList<>();

    /** The check-in deadline that the page last showed for each open reservation. */
    private final Map<ReservationId, Instant> deadlines = new HashMap<>();

    /** The deadline that a move or an undo has kept from the old reservation. */
    private final Map<ReservationId, Instant> inheritedDeadlines = new HashMap<>();

    /** For a reservation that began during a break in the previous one, the time by which its user had to be back. */
    private final Map<ReservationId, Instant> earlierBreakEnds = new HashMap<>();

    PenaltyCheck(Observations seen) {
        this.observations = seen;
    }

    void check(Step step) {
        checkPenalties();
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation released = change.record();
            checkDeadline(step, change);
            checkEarlierBreak(step, change);
            if (change.cause() == Cause.CANCELLED || change.cause() == Cause.ENDED) {
                checkCancellation(step, change.before().orElseThrow());
            }
            if ((change.cause() == Cause.NO_SHOW || change.cause() == Cause.STAYED_AWAY) && hasComplied(released)) {
                suspectReleases.add(released);
                if (!observations.excuses(Exemption.GATE_OFFLINE, !areGatesUpToDate(released))) {
                    checkRelease(released);
                }
            }
        }
    }

    /** Waits for the command after the release, which may be a scan that was on its way. */
    private void checkPenalties() {
        suspectReleases.removeIf(released -> {
            boolean isFinal = areGatesUpToDate(released);
            if (isFinal && isPenalized(released)) {
                report("a penalty " + circumstances(released), released);
            }
            return isFinal;
        });
    }

    private void checkRelease(Reservation released) {
        if (observations.groundTruth.knowsOnlyMessages(released.user())) {
            report(
                    hasQueuedMessage(released)
                            ? "a seat is lost while its email is queued"
                            : "a seat is lost at a deadline that its user was not told",
                    released);
        } else if (observations.groundTruth.isInUse(released.id())) {
            report("a seat is released while it is in use", released);
        }
    }

    private boolean hasQueuedMessage(Reservation stay) {
        return observations
                .state
                .messages()
                .queuedFor(stay.user())
                .flatMap(message -> message.notice().reservation().stream())
                .anyMatch(told -> told.stayId().equals(stay.stayId()) || told.isInSeriesWith(stay));
    }

    private void checkDeadline(Step step, Step.Change<Reservation> change) {
        Reservation after = change.record();
        if (after.status() == Reservation.Status.CONFIRMED) {
            deadlines.put(
                    after.id(),
                    after.checkInDeadline()
                            .orElse(after.slot()
                                    .start()
                                    .plus(observations.state.policy().noShowGrace())));
            if (change.cause() == Cause.MOVED) {
                inheritedDeadlines.putIfAbsent(after.id(), deadlines.get(after.id()));
            } else if (change.cause() == Cause.UNDONE) {
                step.changes(Reservation.class).stream()
                        .flatMap(each -> each.before().stream())
                        .filter(old -> old.stayId().equals(after.stayId()))
                        .forEach(old -> inheritedDeadlines.putIfAbsent(after.id(), regularDeadline(old)));
            }
        } else if (!after.status().isOpen()
                && deadlines.remove(after.id()) instanceof Instant deadline
                && (change.cause() == Cause.NO_SHOW || change.cause() == Cause.STAYED_AWAY)
                && step.time().isBefore(deadline)
                && step.time().isBefore(change.before().orElseThrow().slot().end())
                && !observations.excuses(
                        Exemption.POSTPONEMENT_USED,
                        after.checkedIn().isPresent() && !step.time().isBefore(regularDeadline(after)))) {
            report("a seat is lost before its check-in deadline", after);
        }
    }

    /** A user who was told when to be back must not lose their next reservation of the seat before that time. */
    private void checkEarlierBreak(Step step, Step.Change<Reservation> change) {
        Reservation after = change.record();
        Reservation before = change.before().orElse(after);
        if (change.cause() == Cause.COMPLETED && before.isAway()) {
            observations.state.reservationsOf(after.user()).stream()
                    .filter(next -> next.seat().equals(after.seat())
                            && next.slot().start().equals(after.slot().end())
                            && !next.isPending()
                            && (next.status() != Reservation.Status.CHECKED_IN || next.isAway()))
                    .forEach(next -> earlierBreakEnds.put(
                            next.id(), before.checkInDeadline().orElseThrow()));
        } else if (change.cause() == Cause.CAME_BACK || change.cause() == Cause.CHECKED_IN && !isStillAway(after)) {
            earlierBreakEnds.remove(after.id());
        } else if (!after.status().isOpen()
                && earlierBreakEnds.remove(after.id()) instanceof Instant breakEnd
                && (change.cause() == Cause.NO_SHOW || change.cause() == Cause.STAYED_AWAY)
                && step.time().isBefore(breakEnd)) {
            report("a seat is lost during a break that began in the previous reservation", after);
        }
    }

    private boolean isStillAway(Reservation changed) {
        return observations
                .state
                .reservation(changed.id())
                .filter(Reservation::isAway)
                .isPresent();
    }

    private Instant regularDeadline(Reservation reservation) {
        // A move keeps the deadline, so it counts from the first reservation of the stay.
        Instant usableFrom = Collections.max(List.of(
                reservation.staySlot().start(),
                ReservationDetails.Origin.of(reservation).created()));
        Instant ofNewReservation = observations
                .settings(reservation)
                .positiveValue(BookingRule.CHECK_IN_LATE_MINUTES)
                .map(minutes -> usableFrom.plus(Duration.ofMinutes(minutes)))
                .orElse((observations.state.has(Behaviour.CHECK_IN_FROM_RESERVING)
                                ? usableFrom
                                : reservation.slot().start())
                        .plus(observations.state.policy().noShowGrace()));
        return Collections.min(
                List.of(ofNewReservation, inheritedDeadlines.getOrDefault(reservation.id(), Instant.MAX)));
    }

    private void checkCancellation(Step step, Reservation open) {
        boolean isPenalized = step.changes(User.class).stream()
                .anyMatch(change -> change.record().id().equals(open.user())
                        && hasPenalty(change.record().details(), open, open.usableFrom())
                        && !hasPenalty(change.before().orElseThrow().details(), open, open.usableFrom()));
        if (!isPenalized) {
            return;
        }
        BookingRules settings = observations.settings(open);
        boolean isLate = step.isBy(open.user())
                && open.checkedIn().isEmpty()
                && !open.isPending()
                && !step.time().isBefore(open.slot().start())
                && (settings.isEnabled(BookingRule.LATE_CANCEL_COUNTS)
                        || settings.isEnabled(BookingRule.NO_SHOWS_USE_QUOTA));
        if (observations
                .seat(open.seat())
                .hasOpenReport(new Slot(step.time(), step.time().plusMillis(1)))) {
            report("a penalty for cancelling at a reported seat", open);
        } else if (observations.losses.contains(open.stayId())
                || observations.losses.isReplacement(open)
                || !observations.excuses(Exemption.CANCELLED_LATE, isLate)) {
            report("a penalty for a cancellation that is free", open);
        }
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
        boolean hasComplied = observations.reservationsOf(released.user()).stream()
                .filter(each -> each.user().equals(released.user())
                        && each.slot().start().equals(released.slot().start()))
                .allMatch(each -> observations.groundTruth.hasComplied(each.user(), each.stayId()));
        return !observations.excuses(Exemption.NOT_COMPLIED, !hasComplied)
                && !observations.excuses(
                        Exemption.BLOCKED_MEMBER,
                        released.members().stream()
                                .anyMatch(member ->
                                        observations.accountDetails(member).isBlocked()));
    }

    private boolean areGatesUpToDate(Reservation reservation) {
        return reservation.members().stream().noneMatch(observations.groundTruth::hasUnreportedPassage);
    }

    private boolean isPenalized(Reservation released) {
        return hasPenalty(
                observations.accountDetails(released.user()),
                released,
                released.slot().start());
    }

    /** Returns whether the account shows a no-show with this start, or a charge to its quota for the stay. */
    private static boolean hasPenalty(AccountDetails account, Reservation missed, Instant start) {
        return account.penalties().stream()
                        .anyMatch(each -> each.noShows().contains(start)
                                || each.suspensionCauses().contains(start))
                || account.history().charges().stream()
                        .anyMatch(each -> !each.asGuest() && each.stay().equals(missed.stayId()));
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
