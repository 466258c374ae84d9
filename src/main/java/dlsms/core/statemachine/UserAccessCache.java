package dlsms.core.statemachine;

import dlsms.core.model.EndedSessions;
import dlsms.core.model.IssuedKey;
import dlsms.core.model.LibraryEvent.Changed;
import dlsms.core.model.RevokedSessions;
import dlsms.core.model.User;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Publishes each user's rights and revoked sessions to other threads, so that requests can be authorized without
 * the main loop. Written only by the main loop's thread.
 */
public final class UserAccessCache {

    /** The rights of all users who have any, by user number. Copy-on-write, because changes are rare. */
    private volatile Map<Integer, Rights> rightsByUser = Map.of();

    private volatile Map<Integer, Instant> signOutTimesByUser = new ConcurrentHashMap<>();
    private volatile Map<Integer, EndedSessions> endedSessions = new ConcurrentHashMap<>();

    private volatile Map<Integer, RevokedSessions> revokedSessions = new ConcurrentHashMap<>();

    /** The keys of the programs that have an adopted key, by user number. */
    private volatile Map<Integer, List<IssuedKey>> keysByProgram = new ConcurrentHashMap<>();

    /** The privileged users who sign in with a password. */
    private volatile Set<Integer> staffWithPassword = Set.of();

    private volatile Set<Integer> staffUserNumbers = Set.of();

    UserAccessCache() {}

    void load(Collection<User> users) {
        var loadedRights = new HashMap<Integer, Rights>();
        var signOutTimes = new ConcurrentHashMap<Integer, Instant>();
        var ended = new ConcurrentHashMap<Integer, EndedSessions>();
        var loadedRevocations = new ConcurrentHashMap<Integer, RevokedSessions>();
        var keys = new ConcurrentHashMap<Integer, List<IssuedKey>>();
        for (User user : users) {
            keys.compute(user.number(), (_, _) -> keysIfAdoptedOrNull(user));
            if (!user.rights().isNone()) {
                loadedRights.put(user.number(), user.rights());
            }
            user.details().signedOutTime().ifPresent(moment -> signOutTimes.put(user.number(), moment));
            ended.compute(user.number(), (_, _) -> endedSessionsOrNull(user));
            loadedRevocations.compute(user.number(), (_, _) -> revokedSessionsOrNull(user));
        }
        rightsByUser = loadedRights;
        signOutTimesByUser = signOutTimes;
        endedSessions = ended;
        revokedSessions = loadedRevocations;
        keysByProgram = keys;
        staffWithPassword = userNumbersMatching(users, User::isStaffWithPassword);
        staffUserNumbers = userNumbersMatching(users, UserAccessCache::isStaffPerson);
    }

    private static boolean isStaffPerson(User user) {
        return user.isPrivileged() && !MachineAccountIds.isProgram(user.studentId());
    }

    private static Set<Integer> userNumbersMatching(Collection<User> users, Predicate<User> filter) {
        return users.stream().filter(filter).map(User::number).collect(Collectors.toSet());
    }

    private static EndedSessions endedSessionsOrNull(User user) {
        EndedSessions ended = user.details().access().endedSessions();
        return ended.signIns().isEmpty() ? null : ended;
    }

    private static RevokedSessions revokedSessionsOrNull(User user) {
        RevokedSessions sessions = user.security().revokedSessions();
        return sessions.equals(RevokedSessions.NONE) ? null : sessions;
    }

    private static List<IssuedKey> keysIfAdoptedOrNull(User user) {
        List<IssuedKey> keys = user.security().keys();
        return keys.stream().anyMatch(IssuedKey::isAdopted) ? keys : null;
    }

    void onChange(Changed change) {
        if (change.record() instanceof User user) {
            boolean exists = change.after().isPresent();
            // Publish the sign-out first, so that no thread sees the new rights with the old sessions.
            if (exists) {
                user.details().signedOutTime().ifPresent(moment -> signOutTimesByUser.put(user.number(), moment));
            } else {
                signOutTimesByUser.remove(user.number());
            }
            endedSessions.compute(user.number(), (_, _) -> exists ? endedSessionsOrNull(user) : null);
            revokedSessions.compute(user.number(), (_, _) -> exists ? revokedSessionsOrNull(user) : null);
            staffWithPassword = withUserAddedOrRemoved(staffWithPassword, user, exists && user.isStaffWithPassword());
            keysByProgram.compute(user.number(), (_, _) -> exists ? keysIfAdoptedOrNull(user) : null);
            staffUserNumbers = withUserAddedOrRemoved(staffUserNumbers, user, exists && isStaffPerson(user));
            Rights rights = exists ? user.rights() : Rights.NONE;
            if (!rights.equals(rightsOf(user.id()))) {
                var copy = new HashMap<>(rightsByUser);
                copy.put(user.number(), rights);
                copy.remove(user.number(), Rights.NONE);
                rightsByUser = copy;
            }
        }
    }

    private static Set<Integer> withUserAddedOrRemoved(Set<Integer> before, User user, boolean isMember) {
        if (before.contains(user.number()) == isMember) {
            return before;
        }
        var copy = new HashSet<>(before);
        copy.remove(user.number());
        if (isMember) {
            copy.add(user.number());
        }
        return copy;
    }

    Rights rightsOf(UserId user) {
        return rightsByUser.getOrDefault(user.value(), Rights.NONE);
    }

    /** Returns whether the user is privileged and signs in with a password; see {@link User#isStaffWithPassword}. */
    public boolean isStaffWithPassword(UserId user) {
        return staffWithPassword.contains(user.value());
    }

    /**
     * Returns the {@linkplain IssuedKey#owner owner} of a program's API key. A key doesn't name its record, so this
     * takes the record of its issuer that is closest in time.
     */
    public UserId keyOwner(UserId program, UserId issuer, Instant signedAt) {
        List<IssuedKey> keys = keysByProgram.get(program.value());
        return keys == null
                ? issuer
                : keys.stream()
                        .filter(key -> key.isApiKey() && key.issuer().equals(issuer))
                        .min(Comparator.comparing(
                                key -> Duration.between(key.created(), signedAt).abs()))
                        .map(IssuedKey::owner)
                        .orElse(issuer);
    }

    /** Returns the most that this person's API keys may do. User 0 stands for the operator token. */
    public Rights rightsOfKeyOwner(UserId owner) {
        return owner.value() == 0 ? Rights.of(Role.STAFF) : rightsOf(owner);
    }

    public RevokedSessions revokedSessions(UserId user) {
        return revokedSessions.getOrDefault(user.value(), RevokedSessions.NONE);
    }

    public EndedSessions endedSessions(UserId user) {
        return endedSessions.getOrDefault(user.value(), EndedSessions.NONE);
    }

    /** Returns when the user last signed out on all devices, or empty if this node has no record of that. */
    public Optional<Instant> lastSignOutTime(UserId user) {
        return Optional.ofNullable(signOutTimesByUser.get(user.value()));
    }

    /** Returns whether any person has a role other than student. Programs don't count. */
    public boolean hasStaff() {
        return !staffUserNumbers.isEmpty();
    }
}
