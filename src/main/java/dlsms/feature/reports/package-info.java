/**
 * Usage reports and their spreadsheets.
 *
 * <p>Start with {@link Reports}. {@code BranchHistory} tells what was available on past days.
 */
package dlsms.feature.reports;
