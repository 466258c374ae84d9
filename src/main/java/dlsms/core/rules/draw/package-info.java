/**
 * The daily draw of seats.
 *
 * <p>Start with {@link DailyDraw}.
 */
package dlsms.core.rules.draw;
