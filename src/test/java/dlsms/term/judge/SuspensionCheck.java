package dlsms.term.judge;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.Penalties;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.value.Slot;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Checks one part of {@link Promise#LIMITS_HOLD}: no-shows count, and lead to a suspension that lasts. */
final class SuspensionCheck {

    private static final Set<Cause> PARDONS = EnumSet.of(Cause.USER_CHANGED, Cause.NO_SHOW_FORGIVEN, Cause.USER_ERASED);

    private final Observations observations;

    SuspensionCheck(Observations observations) {
        this.observations = observations;
    }

    void check(Step step) {
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            if (change.cause() == Cause.NO_SHOW) {
                checkNoShow(step, change.before().orElseThrow());
            }
        }
        for (Step.Change<User> change : step.changes(User.class)) {
            if (change.before().isPresent() && !PARDONS.contains(change.cause())) {
                checkLength(step, change.before().get(), change.record());
            }
        }
    }

    private void checkNoShow(Step step, Reservation missed) {
        BookingRules settings = observations.settings(missed);
        if (!settings.has(BookingRule.NO_SHOWS_MAX) || observations.isSuspended(missed.user(), missed.seat())) {
            return;
        }
        Optional<Integer> count = observations.accountDetails(missed.user()).penalties().stream()
                .filter(each -> each.noShows().contains(missed.slot().start()))
                .map(each -> each.noShows().indexOf(missed.slot().start()) + 1)
                .min(Integer::compare);
        if (count.map(number -> number >= settings.get(BookingRule.NO_SHOWS_MAX))
                        .orElse(true)
                && !observations.excuses(Exemption.NO_FAIR_CHECK_IN, hadNoFairCheckIn(step, missed))
                && !observations.excuses(
                        Exemption.SAME_START,
                        count.isPresent()
                                && step.changes(User.class).stream()
                                        .noneMatch(change -> change.cause() == Cause.NO_SHOW_COUNTED
                                                && change.record().id().equals(missed.user())))) {
            observations.report(
                    Promise.LIMITS_HOLD,
                    count.isEmpty() ? "a no-show doesn't count" : "too many no-shows lead to no suspension",
                    missed.user(),
                    "reservation " + missed.id());
        }
    }

    private boolean hadNoFairCheckIn(Step step, Reservation missed) {
        var window = new Slot(missed.slot().start(), step.time());
        return missed.details().interrupted()
                || missed.party().confirmedLate()
                || observations.state.policy().isCheckInOverdue(missed, missed.created())
                || observations.isReported(observations.seat(missed.seat()), window)
                || observations.wereScreensOffline(missed.seat(), window);
    }

    private void checkLength(Step step, User before, User after) {
        for (Penalties each : before.details().penalties()) {
            each.activeSuspensionEnd(step.time())
                    .filter(end -> after.details()
                            .penalties(each.place())
                            .pausedUntil()
                            .map(end::isAfter)
                            .orElse(true))
                    .ifPresent(end ->
                            observations.report(Promise.LIMITS_HOLD, "a suspension ends early", after.id(), end));
        }
    }
}
