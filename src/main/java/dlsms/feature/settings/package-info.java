/**
 * What staff configure: booking rules, opening hours, the details of the library and its branches, and its own texts.
 *
 * <p>Start with {@link BookingSettings}, {@link OpeningSettings} or {@link Places}.
 */
package dlsms.feature.settings;
