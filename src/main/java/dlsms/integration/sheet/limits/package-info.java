/**
 * Bounds the memory and the time needed to read an uploaded table or calendar.
 *
 * <p>Start with {@link FileLimit}, which lists the limits. {@link ReadBudget} tracks them for one file.
 */
package dlsms.integration.sheet.limits;
