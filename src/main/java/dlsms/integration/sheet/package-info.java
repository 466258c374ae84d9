/**
 * Reads and writes tables as CSV and Excel files, and identifies their columns. The subpackages handle the file
 * formats, dates and limits.
 *
 * <p>Start with {@link SheetReader}, which returns a {@link SheetFile}, or with {@link SheetWriter}.
 */
package dlsms.integration.sheet;
