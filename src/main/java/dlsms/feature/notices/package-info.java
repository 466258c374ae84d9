/**
 * The notices on a user's page.
 *
 * <p>Start with {@link NoticeList}. {@link NoticeFeed} streams new notices.
 */
package dlsms.feature.notices;
