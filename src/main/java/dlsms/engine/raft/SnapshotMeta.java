package dlsms.engine.raft;

/**
 * Describes a snapshot (§7).
 *
 * @param id random number chosen by the sender, so that chunks of two snapshots are not mixed
 * @param base the last entry that the snapshot contains; the log continues after it
 * @param membership the newest membership at or before {@code base}
 */
public record SnapshotMeta(long id, LogBase base, MembershipAt membership) {}
