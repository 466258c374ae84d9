/**
 * The Raft consensus algorithm as a pure function: elections, replication and membership changes.
 *
 * <p>Start with {@link Raft}. It takes each {@link Input}, and a {@link Ready} tells the caller what to store and send.
 * In comments, § cites a section of the Raft paper, and T§ a section of Ongaro's thesis.
 */
package dlsms.engine.raft;
