/**
 * Creates and starts the components of a node, and closes them in reverse order.
 *
 * <p>Start with {@link Server}. {@link Replica} wires the Raft side, and {@link UseCases} and {@link ApiServices} wire
 * the features.
 */
package dlsms.server;
