/** Imports and exports seats. Start with {@link SeatTable}. */
package dlsms.feature.imports.seats;
