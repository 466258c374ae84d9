/**
 * A node's Prometheus metrics and monitoring pages.
 *
 * <p>Start with {@link NodeMetrics}. {@link MetricDescriptions} adds the help texts, and {@link StatusPages} serves the
 * pages.
 */
package dlsms.server.metrics;
