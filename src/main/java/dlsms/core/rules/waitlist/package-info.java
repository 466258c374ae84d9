/**
 * Decides who is offered a free seat next, and what the offer gives.
 *
 * <p>Start with {@link FreedTime}. This layer is below the reservations, because commands make offers while they
 * decide.
 */
package dlsms.core.rules.waitlist;
