/**
 * Decodes text files, splits CSV into rows, and cleans the text of cells.
 *
 * <p>Start with {@link TextFile} or {@link CsvRows}. {@link RawRows} is the result for CSV and workbooks alike.
 */
package dlsms.integration.sheet.text;
