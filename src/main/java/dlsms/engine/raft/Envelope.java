package dlsms.engine.raft;

/**
 * A message with its recipient. The recipient can be the node itself: a leader counts its own disk like any other, as
 * soon as the write is durable. So its disk writes while its followers' disks write. A cluster of one node therefore
 * needs two turns for a commit.
 */
public record Envelope(NodeId to, Message message) {}
