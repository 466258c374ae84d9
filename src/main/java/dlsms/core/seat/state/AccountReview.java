package dlsms.core.seat.state;

import dlsms.core.seat.User;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;

/** Says what is due for an account. The leader asks in order to propose a review, and all nodes ask to decide it. */
public final class AccountReview {

    /** People have this long to keep an unused account. */
    public static final Duration WARNING = Duration.ofDays(30);

    /** A use is noted if the last one is this old. It isn't longer than the warning, so no account ends too early. */
    private static final Duration BETWEEN_NOTES = WARNING;

    /** Staff still find an account for this long after they have erased it. */
    private static final Duration ERASED_STAYS = Duration.ofDays(1);

    private final SeatState state;
    private final Optional<UnusedAccounts> unused;
    private final Instant now;

    /** A review takes one of these steps for an account. */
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

    /** Whether a use of the account at this moment has to go to the log. */
    public boolean isUseNew(User user) {
        return user.life().ends().isPresent()
                || unused.filter(setting -> !now.isBefore(lastUse(user, setting).plus(BETWEEN_NOTES)))
                                .isPresent()
                        && user.canEnd();
    }

    public Optional<Step> step(User user) {
        if (user.isNobody()) {
            Instant erased = user.standing().signedOut().orElse(user.created());
            return when(!now.isBefore(erased.plus(ERASED_STAYS)) && !isBusy(user), Step.REMOVE);
        }
        // Somebody who reserves at the desk or at a screen never signs in.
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

    /** Whether the user has a reservation, a loan, a key, a ticket, an invitation or an offer. */
    private boolean isBusy(User user) {
        return hasReservation(user)
                || state.loans().isBusy(user.id(), now)
                || !state.parties().invitationsOf(user.id()).isEmpty()
                || state.waitlistOf(user.id()).stream()
                        .anyMatch(entry -> entry.offer().isPresent());
    }
}
