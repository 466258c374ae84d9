/**
 * What all imports share: the queue, the driver, column mappings, cells, skipped rows and reports.
 *
 * <p>Start with {@link TableImport}, which runs an {@link ImportTable} in a job of the {@link ImportQueue}.
 * {@link TableSource} reads the file, and {@link CellReader} its cells.
 */
package dlsms.feature.imports.table;
