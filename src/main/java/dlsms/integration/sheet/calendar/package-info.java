/**
 * Reads holidays from iCalendar files, and writes calendar feeds.
 *
 * <p>Start with {@link HolidayFile} for reading, or {@link CalendarFile} for writing.
 */
package dlsms.integration.sheet.calendar;
