/**
 * The health checks of all nodes.
 *
 * <p>Start with {@link Doctor}. {@link DailyChecks} runs the checks once a day and emails new findings.
 */
package dlsms.feature.doctor;
