package dlsms.engine.raft;

/**
 * A membership and the log index at which it takes effect.
 *
 * @param index index of the entry that carries the membership; 0 for the founding members
 */
public record MembershipAt(long index, Membership membership) {}
