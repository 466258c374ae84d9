/**
 * Imports and exports spreadsheets. The subpackage {@code table} contains the code that all tables share. Each of the
 * other subpackages handles one kind of table.
 *
 * <p>Start with {@link ImportApi}, and follow an import through {@link Imports}.
 */
package dlsms.feature.imports;
