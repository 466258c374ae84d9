/**
 * What all imports share: the queue, column mappings, cells, skipped rows and reports. {@link SeatTable} and
 * {@link PeopleColumns} are here because the other tables use their columns.
 *
 * <p>Start with {@link ImportQueue}, which runs each {@link ImportJob}. {@link TableSource} reads the file, and
 * {@link CellReader} its cells.
 */
package dlsms.feature.imports.table;
