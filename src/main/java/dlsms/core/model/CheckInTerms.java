package dlsms.core.model;

import java.time.Duration;

/**
 * What a place's booking rules say about checking in. The {@link NextStep} of a new reservation follows from it.
 *
 * @param early how long before the start a check-in is possible
 * @param late how long after the start the seat is kept
 * @param countsNoShows whether a missed check-in counts towards a suspension
 */
public record CheckInTerms(
        boolean isAutomatic, Duration early, Duration late, boolean countsNoShows, PresenceRequirement proof) {

    private static final CheckInTerms AUTOMATIC =
            new CheckInTerms(true, Duration.ZERO, Duration.ZERO, false, PresenceRequirement.NONE);

    public static CheckInTerms of(BookingRules rules, Policy policy) {
        if (rules.isEnabled(BookingRule.NO_CHECK_IN)) {
            return AUTOMATIC;
        }
        return new CheckInTerms(
                false,
                Duration.ofMinutes(
                        rules.value(BookingRule.CHECK_IN_EARLY_MINUTES).orElse(0)),
                rules.positiveValue(BookingRule.CHECK_IN_LATE_MINUTES)
                        .map(Duration::ofMinutes)
                        .orElse(policy.noShowGrace()),
                rules.has(BookingRule.NO_SHOWS_MAX),
                PresenceRequirement.of(rules));
    }

    /**
     * Returns whether an existing reservation has another next step under the other terms. Its deadline was fixed when
     * it was made, so {@link #late} makes no difference.
     */
    public boolean changesStepComparedTo(CheckInTerms other) {
        return !equals(new CheckInTerms(other.isAutomatic, other.early, late, other.countsNoShows, other.proof));
    }
}
