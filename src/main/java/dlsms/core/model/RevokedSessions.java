package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The sessions of one user that are permanently revoked. A session is identified by the microsecond of its sign-in.
 *
 * @param sessions the sessions that were ended individually, in the order of their sign-in
 * @param allUntil all sessions started up to this time are revoked
 * @param universityUntil all university sessions started up to this time are revoked
 * @param persistentUntil all "Stay signed in" sessions started up to this time are revoked
 * @param rightsLostAt when the account last lost all its rights; used by strict installations
 */
public record RevokedSessions(
        List<Session> sessions,
        Instant allUntil,
        Instant universityUntil,
        Instant persistentUntil,
        Instant rightsLostAt) {

    public static final RevokedSessions NONE =
            new RevokedSessions(List.of(), Instant.EPOCH, Instant.EPOCH, Instant.EPOCH, Instant.EPOCH);

    /**
     * The maximum number of individually revoked sessions. Beyond it, the oldest one is dropped from the list. To keep
     * the dropped session revoked, all sessions that began at or before its sign-in are revoked too.
     */
    public static final int SESSIONS_MAX = 500;

    /** An account with permissions must sign in again after this time, even with "Stay signed in". */
    private static final Duration SIGN_IN_AGE_MAX = Duration.ofHours(24);

    /** @param expiresAt when the last token of the session expires */
    public record Session(Instant signIn, Instant expiresAt) {}

    public RevokedSessions {
        sessions = List.copyOf(sessions);
    }

    /** Adds a session, and drops those whose tokens have expired. */
    public RevokedSessions with(Session endedSession, Instant now) {
        return merge(
                new RevokedSessions(List.of(endedSession), allUntil, universityUntil, persistentUntil, rightsLostAt),
                now);
    }

    /**
     * Returns a copy that also revokes the sessions that must not be valid after this change of the account.
     *
     * <p>For example, a "Stay signed in" session that is more than a day old is rejected while its user is staff. If
     * the user then loses their staff rights, that session would become valid again, so it is revoked permanently.
     */
    public RevokedSessions revokeForAccountChange(User before, User after, Instant now) {
        boolean endsUniversity = before.isStaffWithPassword() ? !after.isPrivileged() : after.isStaffWithPassword();
        boolean endsPersistent = needsDailySignIn(before) && !needsDailySignIn(after);
        boolean losesRights = !before.rights().isNone() && after.rights().isNone();
        return new RevokedSessions(
                sessions,
                allUntil,
                endsUniversity ? later(universityUntil, now) : universityUntil,
                endsPersistent ? later(persistentUntil, now.minus(SIGN_IN_AGE_MAX)) : persistentUntil,
                losesRights ? later(rightsLostAt, now) : rightsLostAt);
    }

    private static boolean needsDailySignIn(User user) {
        return !user.rights().isNone() || user.lifecycle().endedByStaff();
    }

    /** Merges two records. A session is revoked in the result if it is revoked in either of them. */
    public RevokedSessions merge(RevokedSessions other, Instant now) {
        var expiryBySignIn = new TreeMap<Instant, Instant>();
        Stream.concat(sessions.stream(), other.sessions.stream())
                .filter(each -> now.isBefore(each.expiresAt()))
                .forEach(each -> expiryBySignIn.merge(each.signIn(), each.expiresAt(), RevokedSessions::later));
        Instant revokedUntil = later(allUntil, other.allUntil);
        while (expiryBySignIn.size() > SESSIONS_MAX) {
            revokedUntil = later(revokedUntil, expiryBySignIn.pollFirstEntry().getKey());
        }
        return new RevokedSessions(
                expiryBySignIn.entrySet().stream()
                        .map(each -> new Session(each.getKey(), each.getValue()))
                        .toList(),
                revokedUntil,
                later(universityUntil, other.universityUntil),
                later(persistentUntil, other.persistentUntil),
                later(rightsLostAt, other.rightsLostAt));
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    public boolean contains(Instant signIn, boolean byUniversity, boolean staysSignedIn) {
        if (!signIn.isAfter(allUntil)
                || byUniversity && !signIn.isAfter(universityUntil)
                || staysSignedIn && !signIn.isAfter(persistentUntil)) {
            return true;
        }
        return contains(signIn);
    }

    /** Returns whether the session was ended individually. */
    public boolean contains(Instant signIn) {
        return Collections.binarySearch(sessions, new Session(signIn, signIn), Comparator.comparing(Session::signIn))
                >= 0;
    }

    void hashInto(StableHash hash) {
        sessions.forEach(each -> hash.add(Micros.of(each.signIn())).add(Micros.of(each.expiresAt())));
        hash.add(Micros.of(allUntil))
                .add(Micros.of(universityUntil))
                .add(Micros.of(persistentUntil))
                .add(Micros.of(rightsLostAt));
    }
}
