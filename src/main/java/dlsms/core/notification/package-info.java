/**
 * Derives from the events of a log entry what each user is told. Pages and messages show the same notices.
 *
 * <p>Start with {@link PersonalNotices}.
 */
package dlsms.core.notification;
