/**
 * The {@code dlsms} command line. Each subcommand is a class that calls the cluster and prints the response.
 *
 * <p>Start with {@link Main}.
 */
package dlsms.cli;
