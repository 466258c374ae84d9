/**
 * Applies each committed log entry to the state exactly once, and publishes parts of the state to other threads.
 *
 * <p>Start with {@link LibraryMachine}.
 */
package dlsms.core.statemachine;
