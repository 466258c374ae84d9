package dlsms.engine.raft;

/**
 * A membership and where it begins.
 *
 * @param index index of the entry that carries it and from which on it is in force; 0 for the founders, before the
 *     first entry
 */
public record MembershipAt(long index, Membership membership) {}
