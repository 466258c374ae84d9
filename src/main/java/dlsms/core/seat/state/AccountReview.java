package dlsms.core.seat.state;

import dlsms.core.seat.User;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;

/** Determines an account's next expiry step. Used by the leader to propose a review, and by all nodes to apply it. */
public final class AccountReview {

    /** The notice period before an unused account ends. */
    public static final Duration WARNING = Duration.ofDays(30);

    /**
     * The minimum interval between recorded uses. It doesn't exceed the notice period, so no account ends too early.
     */
    private static final Duration USE_RECORDING_INTERVAL = WARNING;

    /** How long an erased account stays visible to staff before it is removed. */
    private static final Duration ERASED_RETENTION = Duration.ofDays(1);

    private final SeatState state;
    private final Optional<UnusedAccounts> unused;
    private final Instant now;

    /** A step that a review can take for an account. */
    public enum Step {
        NOTE_USE,
        ANNOUNCE_END,
        KEEP,
        END,
        REMOVE
    }

    public AccountReview(SeatState state, Instant now) {
        this.state = state;
        this.unused = UnusedAccounts.of(state);
        this.now = now;
    }

    public boolean isDue(User user) {
        return step(user).isPresent();
    }

    /** Returns whether a use of the account at this moment must be recorded in the log. */
    public boolean isUseNew(User user) {
        return user.life().ends().isPresent()
                || unused.filter(setting -> !now.isBefore(lastUse(user, setting).plus(USE_RECORDING_INTERVAL)))
                                .isPresent()
                        && user.canEnd();
    }

    public Optional<Step> step(User user) {
        if (user.isNobody()) {
            Instant erased = user.standing().signedOut().orElse(user.created());
            return when(!now.isBefore(erased.plus(ERASED_RETENTION)) && !isBusy(user), Step.REMOVE);
        }
        // A reservation counts as a use, because users who reserve at the desk or at a screen never sign in.
        if (!user.life().endedByStaff() && isUseNew(user) && hasReservation(user)) {
            return Optional.of(Step.NOTE_USE);
        }
        Optional<Instant> ends = user.life().ends();
        if (ends.isEmpty()) {
            return when(isUnused(user) && user.canEnd(), Step.ANNOUNCE_END);
        }
        return user.canEnd() && (user.life().endedByStaff() || isUnused(user))
                ? when(!now.isBefore(ends.get()) && !isBusy(user), Step.END)
                : Optional.of(Step.KEEP);
    }

    private static Optional<Step> when(boolean isDue, Step step) {
        return isDue ? Optional.of(step) : Optional.empty();
    }

    private boolean isUnused(User user) {
        return unused.filter(setting -> !now.isBefore(lastUse(user, setting)
                        .atOffset(ZoneOffset.UTC)
                        .plusMonths(setting.months())
                        .toInstant()))
                .isPresent();
    }

    private static Instant lastUse(User user, UnusedAccounts setting) {
        Instant known = later(user.created(), user.life().used().orElse(setting.since()));
        return later(known, setting.since());
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private boolean hasReservation(User user) {
        return state.reservationsOf(user.id()).stream()
                .anyMatch(each -> each.status().isOpen());
    }

    /** Returns whether the user has a reservation, a loan, a key, a ticket, an invitation or an offer. */
    private boolean isBusy(User user) {
        return hasReservation(user)
                || state.loans().isBusy(user.id(), now)
                || !state.parties().invitationsOf(user.id()).isEmpty()
                || state.waitlistOf(user.id()).stream()
                        .anyMatch(entry -> entry.offer().isPresent());
    }
}
