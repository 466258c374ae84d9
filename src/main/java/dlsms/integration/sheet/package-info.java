/**
 * Reads and writes CSV, Excel and calendar files, and parses dates and times in their cells.
 *
 * <p>Start with {@link SheetReader}, {@link SheetWriter} or {@link CalendarFile}.
 */
package dlsms.integration.sheet;
