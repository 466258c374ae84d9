/**
 * Decides each command, as a pure function of the state, the timestamp and the command. The subpackages are layers,
 * listed in docs/contributing/architecture.md, and this package is above them all.
 *
 * <p>Start with {@link LibraryRules}, which passes a command to its rule and returns its decision.
 */
package dlsms.core.rules;
