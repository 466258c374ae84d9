package dlsms.core.seat;

import dlsms.core.seat.value.ExternalIdentity;
import dlsms.core.seat.value.OneTimeCode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The changeable details of an account: profile, restrictions, rights and sign-in data.
 *
 * @param flags the flags that are set, in declaration order
 * @param noShows the start times of the no-shows that still count
 * @param pausedUntil the end of a suspension for too many no-shows
 * @param code a one-time code with which the user can set a password
 * @param signedOut tokens issued before this time are invalid
 * @param identities the user's identity at each of the university's sign-in services
 * @param subscriptions the browsers that receive push notifications, oldest first
 */
public record AccountStanding(
        Profile profile,
        List<AccountFlag> flags,
        List<Instant> noShows,
        Optional<Instant> pausedUntil,
        Optional<OneTimeCode> code,
        Optional<Instant> signedOut,
        AccountAccess access,
        AccountHistory history,
        List<ExternalIdentity> identities,
        List<PushSubscription> subscriptions) {

    /** The maximum number of identities per account. Older identities are probably from obsolete sign-in services. */
    private static final int IDENTITIES_MAX = 4;

    /** The maximum number of browsers that receive a user's push notifications. */
    public static final int SUBSCRIPTIONS_MAX = 10;

    public static final AccountStanding NEW = new AccountStanding(
            Profile.EMPTY,
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            AccountAccess.NONE,
            AccountHistory.NONE,
            List.of(),
            List.of());

    public AccountStanding {
        flags = List.copyOf(flags);
        noShows = List.copyOf(noShows);
        identities = List.copyOf(identities);
        subscriptions = List.copyOf(subscriptions);
    }

    /** Returns the group whose booking rules apply to the user, or an empty string if only the general rules apply. */
    public String group() {
        return profile.get(ProfileField.GROUP);
    }

    /** Returns the library card number, or an empty string if it is unknown. */
    public String card() {
        return profile.get(ProfileField.CARD);
    }

    public boolean has(AccountFlag flag) {
        return flags.contains(flag);
    }

    public boolean blocked() {
        return has(AccountFlag.BLOCKED);
    }

    /** Returns the penalties of each branch and area, areas first, followed by those of the whole library. */
    public List<Penalties> penalties() {
        var general = new Penalties(Scope.ALL, noShows, pausedUntil, history.pauses(), history.pausedFor());
        return Stream.concat(history.localPenalties().reversed().stream(), Stream.of(general))
                .toList();
    }

    /** Returns the penalties of exactly this place. */
    public Penalties penalties(Scope place) {
        return penalties().stream()
                .filter(each -> each.place().equals(place))
                .findFirst()
                .orElse(Penalties.none(place));
    }

    /** Returns the start times of the no-shows that still count, in any place. */
    public List<Instant> allNoShows() {
        return penalties().reversed().stream()
                .flatMap(each -> each.noShows().stream())
                .toList();
    }

    /** Replaces the penalties of one place. */
    public AccountStanding with(Penalties next) {
        return next.isLocal()
                ? with(history.with(next))
                : with(next.noShows(), next.pausedUntil()).with(history.withPauses(next.pauses(), next.pausedFor()));
    }

    /** Returns a copy with the given no-shows and suspension end time. */
    public AccountStanding with(List<Instant> counted, Optional<Instant> paused) {
        return new AccountStanding(
                profile, flags, counted, paused, code, signedOut, access, history, identities, subscriptions);
    }

    public AccountStanding with(Optional<OneTimeCode> next) {
        return new AccountStanding(
                profile, flags, noShows, pausedUntil, next, signedOut, access, history, identities, subscriptions);
    }

    /**
     * Signs the user out everywhere. Also removes all push subscriptions, as someone else may now use those browsers.
     */
    public AccountStanding signedOutAt(Instant moment) {
        return new AccountStanding(
                profile,
                flags,
                noShows,
                pausedUntil,
                code,
                Optional.of(moment),
                access.with(access.security().signedOut()),
                history,
                identities,
                List.of());
    }

    /** Like {@link #signedOutAt}, but always later than the last sign-out, even if the clock was set back. */
    public AccountStanding signedOutAgain(Instant now) {
        return signedOutAt(signedOut
                .filter(last -> !now.isAfter(last))
                .map(last -> last.plus(1, ChronoUnit.MICROS))
                .orElse(now));
    }

    public AccountStanding with(AccountAccess next) {
        return new AccountStanding(
                profile, flags, noShows, pausedUntil, code, signedOut, next, history, identities, subscriptions);
    }

    public AccountStanding with(AccountHistory next) {
        return new AccountStanding(
                profile, flags, noShows, pausedUntil, code, signedOut, access, next, identities, subscriptions);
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
                profile, flags, noShows, pausedUntil, code, signedOut, access, history, next, subscriptions);
    }

    /** Adds a push subscription or replaces its keys. Beyond {@link #SUBSCRIPTIONS_MAX} the oldest one is dropped. */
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
                profile, flags, noShows, pausedUntil, code, signedOut, access, history, identities, next);
    }

    /**
     * Marks the email address as undeliverable.
     *
     * @param moment the time of the bounce, or empty to clear the mark
     */
    public AccountStanding withBounce(Optional<Instant> moment) {
        return with(profile.withBounce(moment));
    }

    public AccountStanding with(Profile next) {
        return new AccountStanding(
                next, flags, noShows, pausedUntil, code, signedOut, access, history, identities, subscriptions);
    }
}
