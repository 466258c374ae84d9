package dlsms.engine.raft;

/**
 * Asks for entries that a slow follower needs and that are no longer in memory: from {@code fromIndex} on, at least
 * one, at most about {@code bytesMax}. A step must not read the disk, so the main loop does it after the turn's other
 * work.
 */
public record LogReadRequest(long fromIndex, int bytesMax) {}
