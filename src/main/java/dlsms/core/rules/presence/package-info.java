/**
 * Decides who is at a seat, from check-ins, gates and doors.
 *
 * <p>Start with {@link ProofRules}.
 */
package dlsms.core.rules.presence;
