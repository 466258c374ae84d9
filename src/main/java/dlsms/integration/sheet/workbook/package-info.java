/**
 * Reads Excel workbooks: the ZIP archive, its XML parts, and the number formats of cells.
 *
 * <p>Start with {@link XlsxWorkbook}.
 */
package dlsms.integration.sheet.workbook;
