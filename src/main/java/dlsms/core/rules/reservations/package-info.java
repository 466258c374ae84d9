/**
 * The commands on a stay: reserving, checking in, changing, leaving, and its deadlines.
 *
 * <p>Start with {@link ReservationRules}.
 */
package dlsms.core.rules.reservations;
