/**
 * Decides whether a user may have a seat at a time: availability, booking rules and quotas.
 *
 * <p>Start with {@link Eligibility} and its table {@link Requirement}.
 */
package dlsms.core.rules.eligibility;
