/**
 * Carries Raft messages, forwarded commands and snapshots between nodes over gRPC.
 *
 * <p>Start with {@link PeerLinks} for sending and {@link PeerService} for receiving.
 */
package dlsms.engine.transport;
