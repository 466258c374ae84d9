/**
 * Decides who is offered a free seat next, and what the offer gives.
 *
 * <p>Start with {@link FreedTime}. This layer is below the reservations, because a reservation can accept an offer.
 */
package dlsms.core.rules.waitlist;
