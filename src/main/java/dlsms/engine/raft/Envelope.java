package dlsms.engine.raft;

/**
 * A message and its recipient. The recipient can be the node itself: a leader acknowledges its own entries like a
 * follower, once they are durable. This lets the leader write in parallel with its followers. A single-node cluster
 * therefore needs two turns per commit.
 */
public record Envelope(NodeId to, Message message) {}
