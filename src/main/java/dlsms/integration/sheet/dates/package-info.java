/**
 * Parses dates, times and opening hours in the formats that people and spreadsheets use.
 *
 * <p>Start with {@link DateTimeCells}, which builds on {@link DateCells} and {@link TimeCells}.
 */
package dlsms.integration.sheet.dates;
