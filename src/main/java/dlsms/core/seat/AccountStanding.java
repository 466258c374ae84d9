package dlsms.core.seat;

import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.OneTimeCode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a user stands with the library.
 *
 * @param flags those that are set, in the order of their constants
 * @param noShows when reservations began for which nobody came, those that still count
 * @param pausedUntil that happened too often: until then the user may not reserve
 * @param code with which the user can set a password
 * @param signedOut tokens that were made before are no longer good
 * @param branches where the user has the rights of staff, by name
 * @param identities who the user is at the university's sign-in services: one for each service
 * @param subscriptions the browsers that show notifications, oldest first
 */
public record AccountStanding(
        Profile profile,
        List<AccountFlag> flags,
        List<Instant> noShows,
        Optional<Instant> pausedUntil,
        Optional<OneTimeCode> code,
        Optional<Instant> signedOut,
        List<String> branches,
        AccountHistory history,
        List<ExternalIdentity> identities,
        List<PushSubscription> subscriptions) {

    /** A university that has changed its service more often hardly asks the first one any more. */
    private static final int IDENTITIES_MAX = 4;

    /** The most browsers that get a user's notifications. */
    public static final int SUBSCRIPTIONS_MAX = 10;

    public static final AccountStanding NEW = new AccountStanding(
            Profile.EMPTY,
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            AccountHistory.NONE,
            List.of(),
            List.of());

    public AccountStanding {
        flags = List.copyOf(flags);
        noShows = List.copyOf(noShows);
        branches = List.copyOf(branches);
        identities = List.copyOf(identities);
        subscriptions = List.copyOf(subscriptions);
    }

    /** The group whose booking rules count for the user; empty: only the rules for everybody. */
    public String group() {
        return profile.get(ProfileField.GROUP);
    }

    /** The number of the library card; empty: unknown. */
    public String card() {
        return profile.get(ProfileField.CARD);
    }

    public boolean has(AccountFlag flag) {
        return flags.contains(flag);
    }

    public boolean blocked() {
        return has(AccountFlag.BLOCKED);
    }

    /** Adds a no-show. @param start of the reservation @param forgotten no-shows up to then are dropped */
    public AccountStanding missed(Instant start, Instant forgotten) {
        return with(
                Stream.concat(noShows.stream().filter(each -> each.isAfter(forgotten)), Stream.of(start))
                        .toList(),
                pausedUntil);
    }

    /** Replaces the no-shows that count and the pause. */
    public AccountStanding with(List<Instant> counted, Optional<Instant> paused) {
        return new AccountStanding(
                profile, flags, counted, paused, code, signedOut, branches, history, identities, subscriptions);
    }

    public AccountStanding with(Optional<OneTimeCode> next) {
        return new AccountStanding(
                profile, flags, noShows, pausedUntil, next, signedOut, branches, history, identities, subscriptions);
    }

    /** No browser shows notifications for the user any more: somebody else may have it now. */
    public AccountStanding signedOutAt(Instant moment) {
        return new AccountStanding(
                profile,
                flags,
                noShows,
                pausedUntil,
                code,
                Optional.of(moment),
                branches,
                history,
                identities,
                List.of());
    }

    public AccountStanding with(AccountHistory next) {
        return new AccountStanding(
                profile, flags, noShows, pausedUntil, code, signedOut, branches, next, identities, subscriptions);
    }

    /** Adds an identity. Beyond {@link #IDENTITIES_MAX} the oldest one is dropped. */
    public AccountStanding with(ExternalIdentity identity) {
        return withIdentities(Stream.concat(
                        identities.stream().skip(Math.max(0, identities.size() + 1 - IDENTITIES_MAX)),
                        Stream.of(identity))
                .toList());
    }

    private AccountStanding withIdentities(List<ExternalIdentity> next) {
        return new AccountStanding(
                profile, flags, noShows, pausedUntil, code, signedOut, branches, history, next, subscriptions);
    }

    /** Adds a browser, or gives it other keys. Beyond {@link #SUBSCRIPTIONS_MAX} the oldest one is dropped. */
    public AccountStanding with(PushSubscription subscription) {
        List<PushSubscription> others = subscriptions.stream()
                .filter(each -> !each.endpoint().equals(subscription.endpoint()))
                .toList();
        return withSubscriptions(Stream.concat(
                        others.stream().skip(Math.max(0, others.size() + 1 - SUBSCRIPTIONS_MAX)),
                        Stream.of(subscription))
                .toList());
    }

    public AccountStanding withSubscriptions(List<PushSubscription> next) {
        return new AccountStanding(
                profile, flags, noShows, pausedUntil, code, signedOut, branches, history, identities, next);
    }

    /** Marks the mail address as one that doesn't exist. @param moment absent: the mark is removed */
    public AccountStanding withBounce(Optional<Instant> moment) {
        return new AccountStanding(
                profile.withBounce(moment),
                flags,
                noShows,
                pausedUntil,
                code,
                signedOut,
                branches,
                history,
                identities,
                subscriptions);
    }
}
