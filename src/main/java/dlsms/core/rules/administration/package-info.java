/**
 * Changes that reach across the other layers: closures, imports, blocks, erasure and retention.
 *
 * <p>Start with {@link SeatChangeRules}.
 */
package dlsms.core.rules.administration;
