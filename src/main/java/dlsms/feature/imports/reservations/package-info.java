/**
 * Imports and exports reservations.
 *
 * <p>Start with {@link ReservationImports}. {@link ReservationTable} parses the rows, and {@link ReservationReview}
 * finds the conflicts.
 */
package dlsms.feature.imports.reservations;
