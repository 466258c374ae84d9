/**
 * A node's main loop, which connects Raft to the disk, the other nodes and the state machine.
 *
 * <p>Start with {@link NodeLoop}. {@link Node} is the interface for callers, and {@link dlsms.engine.port} has the
 * I/O interfaces.
 */
package dlsms.engine.node;
