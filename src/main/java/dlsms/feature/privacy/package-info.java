/**
 * Personal data: "My data", the retention of names, and the record of processing activities.
 *
 * <p>Start with {@link PrivacyApi}. {@link NameSweeper} removes old names.
 */
package dlsms.feature.privacy;
