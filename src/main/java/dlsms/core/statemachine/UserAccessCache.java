package dlsms.core.statemachine;

import dlsms.core.model.EndedSessions;
import dlsms.core.model.LibraryEvent.Changed;
import dlsms.core.model.MessagePreferences;
import dlsms.core.model.RevokedSessions;
import dlsms.core.model.User;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Publishes each user's rights and revoked sessions to other threads, so that requests can be authorized without
 * the main loop. Also tracks who wants messages about their own reservations, which the message thread checks for every
 * reservation. Written only by the main loop's thread.
 */
public final class UserAccessCache {

    /** The rights of all users who have any, by user number. Copy-on-write, because changes are rare. */
    private volatile Map<Integer, Rights> rightsByUser = Map.of();

    private volatile Map<Integer, Instant> signedOut = new ConcurrentHashMap<>();
    private volatile Map<Integer, EndedSessions> endedSessions = new ConcurrentHashMap<>();

    private volatile Map<Integer, RevokedSessions> revoked = new ConcurrentHashMap<>();

    private volatile Set<Integer> blockedOrErased = ConcurrentHashMap.newKeySet();

    /** The privileged users who sign in with a password. */
    private volatile Set<Integer> staffWithPassword = Set.of();

    private volatile Set<Integer> ownActionSubscribers = Set.of();

    private volatile Set<Integer> staff = Set.of();

    UserAccessCache() {}

    void load(Collection<User> users) {
        var known = new HashMap<Integer, Rights>();
        var signOutTimes = new ConcurrentHashMap<Integer, Instant>();
        var ended = new ConcurrentHashMap<Integer, EndedSessions>();
        var revokedNow = new ConcurrentHashMap<Integer, RevokedSessions>();
        for (User user : users) {
            if (!user.rights().isNone()) {
                known.put(user.number(), user.rights());
            }
            user.details().signedOutTime().ifPresent(moment -> signOutTimes.put(user.number(), moment));
            ended.compute(user.number(), (_, _) -> endedOrNull(user));
            revokedNow.compute(user.number(), (_, _) -> revokedOrNull(user));
        }
        rightsByUser = known;
        signedOut = signOutTimes;
        endedSessions = ended;
        revoked = revokedNow;
        blockedOrErased = users.stream()
                .filter(UserAccessCache::isBlockedOrErased)
                .map(User::number)
                .collect(Collectors.toCollection(ConcurrentHashMap::newKeySet));
        staffWithPassword = numbers(users, User::isStaffWithPassword);
        ownActionSubscribers = numbers(users, UserAccessCache::wantsOwnActions);
        staff = numbers(users, UserAccessCache::isStaffPerson);
    }

    private static boolean isStaffPerson(User user) {
        return user.isPrivileged() && !MachineAccountIds.isProgram(user.studentId());
    }

    private static Set<Integer> numbers(Collection<User> users, Predicate<User> filter) {
        return users.stream().filter(filter).map(User::number).collect(Collectors.toSet());
    }

    private static EndedSessions endedOrNull(User user) {
        EndedSessions ended = user.details().access().endedSessions();
        return ended.signIns().isEmpty() ? null : ended;
    }

    private static RevokedSessions revokedOrNull(User user) {
        RevokedSessions sessions = user.security().revokedSessions();
        return sessions.equals(RevokedSessions.NONE) ? null : sessions;
    }

    private static boolean wantsOwnActions(User user) {
        return !MessagePreferences.channelsFor(user, MessagePreferences.Group.RESERVATIONS)
                .isEmpty();
    }

    void onChange(Changed change) {
        if (change.record() instanceof User user) {
            boolean exists = change.after().isPresent();
            // Publish the sign-out first, so that no thread sees the new rights with the old sessions.
            if (exists) {
                user.details().signedOutTime().ifPresent(moment -> signedOut.put(user.number(), moment));
            } else {
                signedOut.remove(user.number());
            }
            endedSessions.compute(user.number(), (_, _) -> exists ? endedOrNull(user) : null);
            revoked.compute(user.number(), (_, _) -> exists ? revokedOrNull(user) : null);
            staffWithPassword = withMembership(staffWithPassword, user, exists && user.isStaffWithPassword());
            if (exists && isBlockedOrErased(user)) {
                blockedOrErased.add(user.number());
            } else {
                blockedOrErased.remove(user.number());
            }
            ownActionSubscribers = withMembership(ownActionSubscribers, user, exists && wantsOwnActions(user));
            staff = withMembership(staff, user, exists && isStaffPerson(user));
            Rights rights = exists ? user.rights() : Rights.NONE;
            if (!rights.equals(rightsOf(user.id()))) {
                var changed = new HashMap<>(rightsByUser);
                changed.put(user.number(), rights);
                changed.remove(user.number(), Rights.NONE);
                rightsByUser = changed;
            }
        }
    }

    private static Set<Integer> withMembership(Set<Integer> before, User user, boolean isMember) {
        if (before.contains(user.number()) == isMember) {
            return before;
        }
        var changed = new HashSet<>(before);
        changed.remove(user.number());
        if (isMember) {
            changed.add(user.number());
        }
        return changed;
    }

    Rights rightsOf(UserId user) {
        return rightsByUser.getOrDefault(user.value(), Rights.NONE);
    }

    /** Returns whether the user is privileged and signs in with a password; see {@link User#isStaffWithPassword}. */
    public boolean hasPassword(UserId user) {
        return staffWithPassword.contains(user.value());
    }

    /** Returns whether the user wants messages that confirm their own reservations. */
    public boolean wantsOwnActions(UserId user) {
        return ownActionSubscribers.contains(user.value());
    }

    public boolean isBlockedOrErased(UserId user) {
        return blockedOrErased.contains(user.value());
    }

    private static boolean isBlockedOrErased(User user) {
        return user.details().isBlocked() || user.isErased();
    }

    public RevokedSessions revokedSessions(UserId user) {
        return revoked.getOrDefault(user.value(), RevokedSessions.NONE);
    }

    public EndedSessions endedSessions(UserId user) {
        return endedSessions.getOrDefault(user.value(), EndedSessions.NONE);
    }

    /** Returns when the user last signed out on all devices, or empty if this node has no record of that. */
    public Optional<Instant> signedOut(UserId user) {
        return Optional.ofNullable(signedOut.get(user.value()));
    }

    /** Returns whether any person has a role other than student. Programs don't count. */
    public boolean hasStaff() {
        return !staff.isEmpty();
    }
}
