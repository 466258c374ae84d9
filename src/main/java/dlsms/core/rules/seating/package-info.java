/**
 * Chooses a seat, and finds the part of a period that is still open.
 *
 * <p>Start with {@link SeatChooser}.
 */
package dlsms.core.rules.seating;
