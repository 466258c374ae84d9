/**
 * What all rules share: the state and time of a decision, a request for a seat, and the links between the parts of a
 * stay.
 *
 * <p>Start with {@link RuleContext} and {@link Decision}.
 */
package dlsms.core.rules.context;
