package dlsms.core.model;

import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.OneTimeCode;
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
 * @param signInCode a one-time code with which the user can set a password
 * @param signedOutTime tokens issued before this time are invalid
 * @param identities the user's identity at each of the university's sign-in services
 * @param subscriptions the browsers that receive push notifications, oldest first
 */
public record AccountDetails(
        Profile profile,
        List<AccountFlag> flags,
        List<Instant> noShows,
        Optional<Instant> pausedUntil,
        Optional<OneTimeCode> signInCode,
        Optional<Instant> signedOutTime,
        AccountAccess access,
        AccountHistory history,
        List<ExternalIdentity> identities,
        List<PushSubscription> subscriptions) {

    /** The maximum number of identities per account. Older identities are probably from obsolete sign-in services. */
    private static final int IDENTITIES_MAX = 4;

    /** The maximum number of browsers that receive a user's push notifications. */
    public static final int SUBSCRIPTIONS_MAX = 10;

    public static final AccountDetails NEW = new AccountDetails(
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

    public AccountDetails {
        access = Defaults.shared(access, AccountAccess.NONE);
        history = Defaults.shared(history, AccountHistory.NONE);
        flags = List.copyOf(flags);
        noShows = List.copyOf(noShows);
        identities = List.copyOf(identities);
        subscriptions = List.copyOf(subscriptions);
    }

    public Groups groups() {
        return new Groups(profile.get(ProfileField.GROUP));
    }

    /**
     * Returns the user's groups after an import or a sign-in has reported some. A group that staff have added stays. If
     * they have put it before the others, it stays there, because the order decides between rules.
     */
    public Groups groupsAfterReport(Groups reported) {
        Groups added = access.addedGroups();
        if (added.isEmpty()) {
            return reported;
        }
        Groups leading =
                Groups.of(groups().names().stream().takeWhile(added::contains).toList());
        Groups front = leading.equals(groups()) ? Groups.NONE : leading;
        return front.followedBy(reported).followedBy(added);
    }

    /** Returns the library card number, or an empty string if it is unknown. */
    public String card() {
        return profile.get(ProfileField.CARD);
    }

    public boolean has(AccountFlag flag) {
        return flags.contains(flag);
    }

    public boolean isBlocked() {
        return has(AccountFlag.BLOCKED);
    }

    /** Returns when the user can reserve again. Empty if any block has no end, or if the account expires first. */
    public Optional<Instant> blockEnd() {
        ImportedDates dates = access.importedDates();
        Optional<Instant> end = access.block().until();
        if (access.importedBlocks().equals(List.of(BlockCause.BLOCKED_UNTIL))) {
            end = dates.blockedUntilTime()
                    .map(imported ->
                            access.block().until().filter(imported::isBefore).orElse(imported));
        } else if (!access.importedBlocks().isEmpty()) {
            return Optional.empty();
        }
        return end.filter(time -> time.isBefore(dates.validUntilTime().orElse(Instant.MAX)));
    }

    /** Returns whether the account has a block that no import can lift. */
    public boolean isBlockedByStaff() {
        return isBlocked()
                && (access.importedBlocks().isEmpty()
                        || access.importedBlocks().contains(BlockCause.STAFF)
                        || access.block().until().isPresent());
    }

    /** Returns the penalties of each branch and area, areas first, followed by those of the whole library. */
    public List<Penalties> penalties() {
        var libraryPenalties =
                new Penalties(Scope.ALL, noShows, pausedUntil, history.pauses(), history.suspensionCauses());
        return Stream.concat(history.localPenalties().reversed().stream(), Stream.of(libraryPenalties))
                .toList();
    }

    /**
     * Returns the penalties that are recorded for exactly this place. For example, the result for a branch includes
     * neither library-wide penalties nor the penalties of the branch's areas.
     */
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
    public AccountDetails with(Penalties value) {
        return value.isLocal()
                ? with(history.with(value))
                : with(value.noShows(), value.pausedUntil())
                        .with(history.withSuspensions(value.pauses(), value.suspensionCauses()));
    }

    /** Returns a copy with the given no-shows and suspension end time. */
    public AccountDetails with(List<Instant> newNoShows, Optional<Instant> suspensionEnd) {
        return new AccountDetails(
                profile,
                flags,
                newNoShows,
                suspensionEnd,
                signInCode,
                signedOutTime,
                access,
                history,
                identities,
                subscriptions);
    }

    public AccountDetails with(Optional<OneTimeCode> value) {
        return new AccountDetails(
                profile, flags, noShows, pausedUntil, value, signedOutTime, access, history, identities, subscriptions);
    }

    /**
     * Signs the user out everywhere. Also removes all push subscriptions, as someone else may now use those browsers.
     */
    public AccountDetails withSignOutAt(Instant moment) {
        return new AccountDetails(
                profile,
                flags,
                noShows,
                pausedUntil,
                signInCode,
                Optional.of(moment),
                access.with(access.security().withoutSessionsAndKeys()),
                history,
                identities,
                List.of());
    }

    /**
     * Signs the user out everywhere, like {@link #withSignOutAt}. The recorded sign-out time always increases, even if
     * the clock has been set back since the previous sign-out.
     */
    public AccountDetails withLaterSignOut(Instant now) {
        return withSignOutAt(signedOutTime
                .filter(last -> !now.isAfter(last))
                .map(last -> last.plus(1, ChronoUnit.MICROS))
                .orElse(now));
    }

    public AccountDetails with(AccountAccess value) {
        return new AccountDetails(
                profile,
                flags,
                noShows,
                pausedUntil,
                signInCode,
                signedOutTime,
                value,
                history,
                identities,
                subscriptions);
    }

    public AccountDetails with(AccountHistory value) {
        return new AccountDetails(
                profile,
                flags,
                noShows,
                pausedUntil,
                signInCode,
                signedOutTime,
                access,
                value,
                identities,
                subscriptions);
    }

    /** Adds an identity. Beyond {@link #IDENTITIES_MAX} the oldest one is dropped. */
    public AccountDetails with(ExternalIdentity identity) {
        return withIdentities(Stream.concat(
                        identities.stream().skip(Math.max(0, identities.size() + 1 - IDENTITIES_MAX)),
                        Stream.of(identity))
                .toList());
    }

    private AccountDetails withIdentities(List<ExternalIdentity> value) {
        return new AccountDetails(
                profile, flags, noShows, pausedUntil, signInCode, signedOutTime, access, history, value, subscriptions);
    }

    /** Adds a push subscription or replaces its keys. Beyond {@link #SUBSCRIPTIONS_MAX} the oldest one is dropped. */
    public AccountDetails with(PushSubscription subscription) {
        List<PushSubscription> others = subscriptions.stream()
                .filter(each -> !each.endpoint().equals(subscription.endpoint()))
                .toList();
        return withSubscriptions(Stream.concat(
                        others.stream().skip(Math.max(0, others.size() + 1 - SUBSCRIPTIONS_MAX)),
                        Stream.of(subscription))
                .toList());
    }

    public AccountDetails withSubscriptions(List<PushSubscription> value) {
        return new AccountDetails(
                profile, flags, noShows, pausedUntil, signInCode, signedOutTime, access, history, identities, value);
    }

    /**
     * Marks the email address as undeliverable.
     *
     * @param moment the time of the bounce, or empty to clear the mark
     */
    public AccountDetails withBounce(Optional<Instant> moment) {
        return with(profile.withBounce(moment));
    }

    public AccountDetails with(Profile value) {
        return new AccountDetails(
                value,
                flags,
                noShows,
                pausedUntil,
                signInCode,
                signedOutTime,
                access,
                history,
                identities,
                subscriptions);
    }
}
