/**
 * Opening hours and the days of a time zone, as pure functions.
 *
 * <p>Start with {@link Calendar}.
 */
package dlsms.core.hours;
