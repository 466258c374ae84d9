/**
 * Finding and changing seats, their pictures, and the live seat stream.
 *
 * <p>Start with {@link Seats}. {@link SeatFeed} notifies watchers of changes.
 */
package dlsms.feature.seats;
