/**
 * A client that fills a cluster with a sample library and simulates its students.
 *
 * <p>Start with {@link SampleLibrary}.
 */
package dlsms.sample;
