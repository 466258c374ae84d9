/**
 * Imports and exports opening hours and closures.
 *
 * <p>Start with {@link HoursImports}. {@link HoursTable} reads a list, and {@link HoursGrid} a grid of weekdays.
 */
package dlsms.feature.imports.hours;
