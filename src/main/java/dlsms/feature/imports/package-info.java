/**
 * Imports and exports spreadsheets. The subpackage {@code table} has what all tables share, and the others have one
 * kind of table each.
 *
 * <p>Start with {@link ImportApi}, and follow an import of people or seats through {@link Imports}.
 */
package dlsms.feature.imports;
