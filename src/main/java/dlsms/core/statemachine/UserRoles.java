package dlsms.core.statemachine;

import dlsms.core.seat.EndedSessions;
import dlsms.core.seat.MessageChoices;
import dlsms.core.seat.RevokedSessions;
import dlsms.core.seat.SeatEvent.Changed;
import dlsms.core.seat.User;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.Rights;
import dlsms.core.seat.value.UserId;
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
public final class UserRoles {

    /** The rights of all users who have any, by user number. Copy-on-write, because changes are rare. */
    private volatile Map<Integer, Rights> roles = Map.of();

    private volatile Map<Integer, Instant> signedOut = new ConcurrentHashMap<>();
    private volatile Map<Integer, EndedSessions> endedSessions = new ConcurrentHashMap<>();

    private volatile Map<Integer, RevokedSessions> revoked = new ConcurrentHashMap<>();

    private volatile Set<Integer> blockedOrErased = ConcurrentHashMap.newKeySet();

    /** The privileged users who sign in with a password. */
    private volatile Set<Integer> withPassword = Set.of();

    private volatile Set<Integer> hearOfOwn = Set.of();

    private volatile Set<Integer> staff = Set.of();

    UserRoles() {}

    void load(Collection<User> users) {
        var known = new HashMap<Integer, Rights>();
        var out = new ConcurrentHashMap<Integer, Instant>();
        var ended = new ConcurrentHashMap<Integer, EndedSessions>();
        var revokedNow = new ConcurrentHashMap<Integer, RevokedSessions>();
        for (User user : users) {
            if (!user.rights().isNone()) {
                known.put(user.number(), user.rights());
            }
            user.standing().signedOut().ifPresent(moment -> out.put(user.number(), moment));
            ended.compute(user.number(), (_, _) -> endedOrNull(user));
            revokedNow.compute(user.number(), (_, _) -> revokedOrNull(user));
        }
        roles = known;
        signedOut = out;
        endedSessions = ended;
        revoked = revokedNow;
        blockedOrErased = users.stream()
                .filter(UserRoles::isBlockedOrErased)
                .map(User::number)
                .collect(Collectors.toCollection(ConcurrentHashMap::newKeySet));
        withPassword = numbers(users, User::isStaffWithPassword);
        hearOfOwn = numbers(users, UserRoles::hearsOfOwn);
        staff = numbers(users, UserRoles::isStaffPerson);
    }

    private static boolean isStaffPerson(User user) {
        return user.isPrivileged() && !OwnIds.isProgram(user.studentId());
    }

    private static Set<Integer> numbers(Collection<User> users, Predicate<User> which) {
        return users.stream().filter(which).map(User::number).collect(Collectors.toSet());
    }

    private static EndedSessions endedOrNull(User user) {
        EndedSessions ended = user.standing().access().endedSessions();
        return ended.signIns().isEmpty() ? null : ended;
    }

    private static RevokedSessions revokedOrNull(User user) {
        RevokedSessions sessions = user.security().revoked();
        return sessions.equals(RevokedSessions.NONE) ? null : sessions;
    }

    private static boolean hearsOfOwn(User user) {
        return !MessageChoices.of(user, MessageChoices.Group.RESERVATIONS).isEmpty();
    }

    void happens(Changed change) {
        if (change.record() instanceof User user) {
            boolean isThere = change.after().isPresent();
            // Publish the sign-out first, so that no thread sees the new rights with the old sessions.
            if (isThere) {
                user.standing().signedOut().ifPresent(moment -> signedOut.put(user.number(), moment));
            } else {
                signedOut.remove(user.number());
            }
            endedSessions.compute(user.number(), (_, _) -> isThere ? endedOrNull(user) : null);
            revoked.compute(user.number(), (_, _) -> isThere ? revokedOrNull(user) : null);
            withPassword = changed(withPassword, user, isThere && user.isStaffWithPassword());
            if (isThere && isBlockedOrErased(user)) {
                blockedOrErased.add(user.number());
            } else {
                blockedOrErased.remove(user.number());
            }
            hearOfOwn = changed(hearOfOwn, user, isThere && hearsOfOwn(user));
            staff = changed(staff, user, isThere && isStaffPerson(user));
            Rights rights = isThere ? user.rights() : Rights.NONE;
            if (!rights.equals(of(user.id()))) {
                var changed = new HashMap<>(roles);
                changed.put(user.number(), rights);
                changed.remove(user.number(), Rights.NONE);
                roles = changed;
            }
        }
    }

    private static Set<Integer> changed(Set<Integer> before, User user, boolean isIn) {
        if (before.contains(user.number()) == isIn) {
            return before;
        }
        var changed = new HashSet<>(before);
        changed.remove(user.number());
        if (isIn) {
            changed.add(user.number());
        }
        return changed;
    }

    Rights of(UserId user) {
        return roles.getOrDefault(user.value(), Rights.NONE);
    }

    /** Returns whether the user is privileged and signs in with a password; see {@link User#isStaffWithPassword}. */
    public boolean hasPassword(UserId user) {
        return withPassword.contains(user.value());
    }

    /** Returns whether the user wants messages that confirm their own reservations. */
    public boolean hearsOfOwn(UserId user) {
        return hearOfOwn.contains(user.value());
    }

    public boolean isBlockedOrErased(UserId user) {
        return blockedOrErased.contains(user.value());
    }

    private static boolean isBlockedOrErased(User user) {
        return user.standing().blocked() || user.isErased();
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
