package dlsms.engine.raft;

/**
 * A request for entries that a slow follower needs and that are no longer in memory. It asks for at least one entry and
 * at most about {@code bytesMax}, starting at {@code fromIndex}. A Raft step must not read the disk, so the main loop
 * reads them at the end of the turn.
 */
public record LogReadRequest(long fromIndex, int bytesMax) {}
