package dlsms.core.backup;

import dlsms.core.codec.UserCodec;
import dlsms.core.model.AccountAccess;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.AccountSecurity;
import dlsms.core.model.IssuedKey;
import dlsms.core.model.SecondFactor;
import dlsms.core.model.User;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.storage.ColumnFamily;
import dlsms.core.storage.MetaKey;
import dlsms.core.storage.RecordKind;
import dlsms.core.storage.RocksBatch;
import dlsms.core.storage.RocksFolder;
import dlsms.wire.command.WebhookRecord;
import dlsms.wire.command.WebhookRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Withdraws keys in a restored database before a node starts to use it. Otherwise the restore would make keys valid
 * again that were revoked after the backup.
 *
 * <p>Depending on the options, this class withdraws either all keys or only those revoked keys. It finds them by
 * comparing the backup with a newer state from a node's data folder. Passwords and rights are never copied from the
 * newer state, because an intruder may have set them. Blocks are copied, except after a break-in.
 */
final class KeyWithdrawals {

    private static final String WEBHOOK_DISABLED_REASON =
            "its secret was withdrawn in a restore: add the webhook again";

    private final CredentialState backup;
    private final List<CredentialState> newerStates;
    private final boolean withdrawsAll;
    private final Instant now;

    KeyWithdrawals(CredentialState backup, List<CredentialState> newerStates, boolean withdrawsAll, Instant now) {
        this.backup = backup;
        this.newerStates = newerStates;
        this.withdrawsAll = withdrawsAll;
        this.now = now;
    }

    Restore.AccessChanges writeTo(RocksFolder stagingDb) {
        RocksBatch batch = stagingDb.batch();
        var changedUsers = new ArrayList<User>();
        for (User user : backup.users().values()) {
            AccountDetails withdrawn = detailsAfterWithdrawal(user);
            if (!withoutKeyRecords(user.with(withdrawn)).equals(withoutKeyRecords(user))) {
                changedUsers.add(user);
            }
            AccountDetails newDetails = findLaterBlock(user)
                    .map(blocked -> withBlock(user, withdrawn, blocked))
                    .orElse(withdrawn);
            if (!newDetails.equals(user.details())) {
                batch.put(
                        ColumnFamily.USERS,
                        RecordKind.USER.key(user.number()),
                        UserCodec.encode(user.with(newDetails)));
            }
        }
        List<String> disabledWebhooks = backup.webhooks().stream()
                .filter(this::isWithdrawn)
                .map(WebhookRecord::getName)
                .toList();
        if (!disabledWebhooks.isEmpty()) {
            var webhooks = WebhookRecords.newBuilder();
            backup.webhooks()
                    .forEach(each -> webhooks.addWebhooks(
                            isWithdrawn(each)
                                    ? each.toBuilder()
                                            .setProblem(WEBHOOK_DISABLED_REASON)
                                            .build()
                                    : each));
            batch.put(ColumnFamily.META, MetaKey.WEBHOOKS, webhooks.build());
        }
        stagingDb.write(batch);
        // The reported access changes are known to be complete only if all newer states come from the cluster that made
        // the backup. A cluster that was restored or recovered since the backup may have lost some key withdrawals.
        boolean isComplete = !newerStates.isEmpty()
                && newerStates.stream().allMatch(state -> state.cluster().equals(backup.cluster()));
        return new Restore.AccessChanges(
                isComplete,
                sortedStudentIds(changedUsers.stream()),
                sortedStudentIds(newerUsers().filter(user -> !backup.users().containsKey(user.number()))),
                sortedStudentIds(newerUsers().filter(this::hasChangedAccess)),
                disabledWebhooks);
    }

    /** A key that was issued or adopted after the backup changes these records, but withdraws nothing. */
    private static User withoutKeyRecords(User user) {
        return user.with(user.security().withKeys(List.of()));
    }

    /** Returns the account's newer details if it got a block after the backup, and must stay blocked. */
    private Optional<AccountDetails> findLaterBlock(User user) {
        if (withdrawsAll) {
            return Optional.empty();
        }
        return newerStates.stream()
                .flatMap(state -> Stream.ofNullable(state.users().get(user.number())))
                .filter(newer -> !newer.isErased() && newer.details().isBlocked())
                .map(User::details)
                .filter(newer -> !user.details().isBlocked()
                        || !newer.access()
                                .importedBlocks()
                                .equals(user.details().access().importedBlocks()))
                .findFirst();
    }

    /** Returns the details with the flags of a blocked account. The block also disables any rights that they give. */
    private static AccountDetails withBlock(User user, AccountDetails details, AccountDetails blocked) {
        return new AccountDetails(
                details.profile(),
                blocked.flags(),
                details.noShows(),
                details.pausedUntil(),
                details.signInCode(),
                details.signedOutTime(),
                details.access()
                        .withRightsBlocked(user.isPrivileged())
                        .withImportedBlocks(blocked.access().importedBlocks())
                        .with(blocked.access().importedDates()),
                details.history(),
                details.identities(),
                details.subscriptions());
    }

    private AccountDetails detailsAfterWithdrawal(User user) {
        if (user.isErased()) {
            return user.details();
        }
        if (withdrawsAll) {
            return withoutKeys(user);
        }
        AccountDetails restored = user.details();
        for (CredentialState state : newerStates) {
            User newer = state.users().get(user.number());
            if (newer == null || newer.isErased()) {
                return withoutKeys(user);
            }
            // The restore changes the account back to its state in the backup. Revoke the sessions that would be
            // revoked if staff made the same change.
            newer = newer.with(
                    newer.security().with(newer.security().revokedSessions().revokeForAccountChange(newer, user, now)));
            if (needsSignOut(user, newer) || hasKeyOfDemotedOwner(newer, state)) {
                return withoutKeys(user);
            }
            restored = mergeRevocations(restored, newer.details());
        }
        return restored;
    }

    private AccountDetails withoutKeys(User user) {
        return user.details().withLaterSignOut(now).with(Optional.empty());
    }

    /**
     * Returns whether the account must be signed out everywhere, so that the restore doesn't bring back revoked access.
     */
    private boolean needsSignOut(User user, User newer) {
        // If the user lost rights after the backup, the restore brings the rights back. Sessions and keys that were
        // issued while the user had fewer rights must not gain them.
        boolean hasLostRights = !newer.rights().includes(user.rights());
        boolean isBlocked = newer.details().isBlocked() && !user.details().isBlocked();
        // If the account that created a key is not in the backup, the restored cluster may give that account's number
        // to somebody else, who would then appear to be the key's issuer.
        boolean hasUnknownIssuer = newer.security().keys().stream()
                .map(key -> Math.max(key.issuer().value(), key.owner().value()))
                .anyMatch(issuer -> issuer
                        > backup.users().keySet().stream()
                                .mapToInt(number -> number)
                                .max()
                                .orElse(0));
        boolean hasUnsafeApiKeys = MachineAccountIds.isProgram(user.studentId()) && (isBlocked || hasUnknownIssuer);
        return hasLostRights || hasUnsafeApiKeys;
    }

    /** The restore gives a demoted person's rights back, which that person's API keys must not get. */
    private boolean hasKeyOfDemotedOwner(User program, CredentialState newerState) {
        return program.isPrivileged()
                && program.security().validKeysAt(now).stream()
                        .filter(IssuedKey::isApiKey)
                        .anyMatch(key -> {
                            User owner = backup.users().get(key.owner().value());
                            User newer = newerState.users().get(key.owner().value());
                            return owner != null
                                    && newer != null
                                    && !newer.rights().includes(owner.rights());
                        });
    }

    // If the user was signed out everywhere after the backup, copies the exact time of that sign-out. A key is bound to
    // the time of the account's latest sign-out, so keys issued before the sign-out become invalid and keys issued
    // after it stay valid.
    private AccountDetails mergeRevocations(AccountDetails restored, AccountDetails newer) {
        AccountDetails signedOut = newer.signedOutTime()
                .filter(time -> restored.signedOutTime().stream().allMatch(time::isAfter))
                .map(restored::withSignOutAt)
                .orElse(restored);
        return signedOut
                .with(mergeRevocations(signedOut.access(), newer.access()))
                .with(newer.signInCode().equals(restored.signInCode()) ? restored.signInCode() : Optional.empty())
                .withSubscriptions(restored.subscriptions().stream()
                        .filter(each -> newer.subscriptions().stream()
                                .anyMatch(kept -> kept.keys().equals(each.keys())))
                        .toList());
    }

    private AccountAccess mergeRevocations(AccountAccess access, AccountAccess newer) {
        if (access.equals(newer)) {
            return access;
        }
        AccountAccess mergedAccess =
                access.withCalendarRenewals(Math.max(access.calendarRenewals(), newer.calendarRenewals()));
        for (Instant signIn : newer.endedSessions().signIns()) {
            mergedAccess = mergedAccess.withEndedSession(signIn, now);
        }
        return mergedAccess.with(mergeRevocations(access.security(), newer.security()));
    }

    /** Merges in the security data recorded after the backup: ended sessions, used codes, keys and their owners. */
    private AccountSecurity mergeRevocations(AccountSecurity security, AccountSecurity newer) {
        return security.with(security.revokedSessions().merge(newer.revokedSessions(), now))
                .withKeys(Stream.concat(
                                security.keys().stream()
                                        .filter(key -> newer.keys().stream()
                                                .noneMatch(known -> known.withOwner(key.owner())
                                                        .equals(key))),
                                newer.keys().stream())
                        .toList())
                .withKnownToAdministrator(security.knownToAdministrator() || newer.knownToAdministrator())
                .withSecondFactor(security.secondFactor()
                        .map(factor -> newer.secondFactor()
                                .filter(same -> same.seed().equals(factor.seed()))
                                .orElse(factor)));
    }

    private boolean isWithdrawn(WebhookRecord webhook) {
        return withdrawsAll
                || newerStates.stream()
                        .anyMatch(state -> state.webhooks().stream()
                                .noneMatch(each -> each.getSecret().equals(webhook.getSecret())));
    }

    private boolean hasChangedAccess(User newer) {
        User user = backup.users().get(newer.number());
        return user != null
                && (!user.passwordHash().equals(newer.passwordHash())
                        || !user.grantedRights().equals(newer.grantedRights())
                        || !user.security()
                                .secondFactor()
                                .map(SecondFactor::seed)
                                .equals(newer.security().secondFactor().map(SecondFactor::seed))
                        || isBlockedAfterRestore(user) != newer.details().isBlocked());
    }

    private boolean isBlockedAfterRestore(User user) {
        return user.details().isBlocked() || findLaterBlock(user).isPresent();
    }

    private Stream<User> newerUsers() {
        return newerStates.stream()
                .flatMap(state -> state.users().values().stream())
                .filter(user -> !user.isErased());
    }

    /** Returns the student IDs, starting with programs and staff, which need attention first. */
    private static List<String> sortedStudentIds(Stream<User> users) {
        return users.sorted(Comparator.comparing(User::canExpire))
                .map(User::studentId)
                .distinct()
                .toList();
    }
}
