package dlsms.core.model;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The sessions of one user that were revoked individually. A session is identified by the time of its sign-in.
 *
 * @param signIns the sign-in times, oldest first
 */
public record EndedSessions(List<Instant> signIns) {

    public static final EndedSessions NONE = new EndedSessions(List.of());

    /**
     * The maximum number of entries. While the list is full, every session that began before the oldest entry also
     * counts as revoked. A session therefore stays revoked when its entry is dropped to make room.
     */
    public static final int SESSIONS_MAX = 16;

    /** How long an entry is needed: the lifetime of a token, plus a margin for clock skew. */
    private static final Duration RETENTION = Duration.ofHours(25);

    public EndedSessions {
        signIns = List.copyOf(signIns);
    }

    /** Adds a session, and drops those whose tokens have expired. */
    public EndedSessions with(Instant signIn, Instant now) {
        List<Instant> all = Stream.concat(signIns.stream(), Stream.of(signIn))
                .filter(now.minus(RETENTION)::isBefore)
                .distinct()
                .sorted()
                .toList();
        return new EndedSessions(all.subList(Math.max(0, all.size() - SESSIONS_MAX), all.size()));
    }

    public boolean contains(Instant signIn) {
        return signIns.contains(signIn) || (signIns.size() == SESSIONS_MAX && signIn.isBefore(signIns.getFirst()));
    }
}
