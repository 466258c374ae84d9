/**
 * Decides each command, as a pure function of the state, the timestamp and the command. Each topic has a class.
 *
 * <p>Start with {@link LibraryRules}, which passes a command to its rule and returns a {@link Decision}.
 */
package dlsms.core.rules;
