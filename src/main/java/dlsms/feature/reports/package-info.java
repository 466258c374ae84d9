/**
 * Usage reports and their spreadsheets.
 *
 * <p>Start with {@link Reports}.
 */
package dlsms.feature.reports;
