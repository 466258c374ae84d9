/**
 * The Raft consensus algorithm as a pure function: elections, replication and membership changes.
 *
 * <p>Start with {@link Raft}. It takes each {@link Input}, and a {@link Ready} tells the caller what to store and send.
 */
package dlsms.engine.raft;
