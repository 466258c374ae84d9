/**
 * Reserving, changing and cancelling, rooms with guests, the waitlist, the daily draw and calendar feeds.
 *
 * <p>Start with {@link ReservationApi}, and follow a call into {@link Reservations}.
 */
package dlsms.feature.reservations;
