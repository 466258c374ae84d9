package dlsms.core.model.state;

import dlsms.core.model.User;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * Determines the next step in an account's expiry. The leader uses this class to select the accounts for a
 * {@code ReviewAccounts} command, and every node uses it to apply that command.
 */
public final class AccountReview {

    /** The time between the announcement that an unused account will expire and its expiry. */
    public static final Duration NOTICE_PERIOD = Duration.ofDays(30);

    /**
     * The minimum interval between two recorded uses of an account. The actual last use can be this much later than the
     * recorded one, so an expiry may be announced this much too early. The account itself never expires too early,
     * because the notice period that follows is at least as long.
     */
    private static final Duration USE_RECORDING_INTERVAL = NOTICE_PERIOD;

    /** How long an erased account stays visible to staff before it is removed. */
    private static final Duration ERASED_ACCOUNT_RETENTION = Duration.ofDays(1);

    private final LibraryState state;
    private final Optional<UnusedAccountExpiry> expiry;
    private final Instant now;

    /** A step that a review can take for an account. */
    public enum Step {
        NOTE_USE,
        ANNOUNCE_END,
        KEEP,
        END,
        REMOVE
    }

    public AccountReview(LibraryState state, Instant now) {
        this.state = state;
        this.expiry = UnusedAccountExpiry.of(state);
        this.now = now;
    }

    public boolean isDue(User user) {
        return nextStep(user).isPresent();
    }

    /** Returns whether a use of the account at this moment must be recorded in the log. */
    public boolean shouldRecordUse(User user) {
        return user.lifecycle().expiresAt().isPresent()
                || expiry.filter(setting -> !now.isBefore(lastUse(user, setting).plus(USE_RECORDING_INTERVAL)))
                                .isPresent()
                        && user.canExpire();
    }

    public Optional<Step> nextStep(User user) {
        if (user.isErasedPlaceholder()) {
            Instant erasedAt = user.details().signedOutTime().orElse(user.created());
            return stepIf(!now.isBefore(erasedAt.plus(ERASED_ACCOUNT_RETENTION)) && !hasOpenItems(user), Step.REMOVE);
        }
        // A reservation counts as a use, because users who reserve at the desk or at a screen never sign in.
        if (!user.lifecycle().endedByStaff() && shouldRecordUse(user) && hasReservation(user)) {
            return Optional.of(Step.NOTE_USE);
        }
        Optional<Instant> expiresAt = user.lifecycle().expiresAt();
        if (expiresAt.isEmpty()) {
            return stepIf(isUnused(user) && user.canExpire(), Step.ANNOUNCE_END);
        }
        return user.canExpire() && (user.lifecycle().endedByStaff() || isUnused(user))
                ? stepIf(!now.isBefore(expiresAt.get()) && !hasOpenItems(user), Step.END)
                : Optional.of(Step.KEEP);
    }

    private static Optional<Step> stepIf(boolean isDue, Step step) {
        return isDue ? Optional.of(step) : Optional.empty();
    }

    private boolean isUnused(User user) {
        return expiry.filter(setting -> !now.isBefore(lastUse(user, setting)
                        .atOffset(ZoneOffset.UTC)
                        .plusMonths(setting.months())
                        .toInstant()))
                .isPresent();
    }

    private static Instant lastUse(User user, UnusedAccountExpiry setting) {
        Instant lastKnownUse = later(user.created(), user.lifecycle().lastUsed().orElse(setting.since()));
        return later(lastKnownUse, setting.since());
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private boolean hasReservation(User user) {
        return state.reservationsOf(user.id()).stream()
                .anyMatch(each -> each.status().isOpen());
    }

    /** Returns whether the user has a reservation, a loan, a key, a ticket, an invitation or an offer. */
    private boolean hasOpenItems(User user) {
        return hasReservation(user)
                || state.loans().hasOpenItems(user.id(), now)
                || !state.parties().invitationsOf(user.id()).isEmpty()
                || state.waitlistOf(user.id()).stream()
                        .anyMatch(entry -> entry.offer().isPresent());
    }
}
