/**
 * The interfaces through which a node reaches the disk, the other nodes, the clocks and the state machine, with the
 * values and exceptions that pass through them.
 *
 * <p>Start with {@link NodePorts}, which lists those that the main loop uses. Snapshots are transferred through
 * {@link Snapshots}.
 */
package dlsms.engine.port;
