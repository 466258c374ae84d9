/**
 * Reads a node's options from the command line, the environment and the configuration file.
 *
 * <p>Start with {@link NodeOption}, which lists the options. {@link ConfigReader} validates them and creates a
 * {@link ServerConfig}.
 */
package dlsms.server.config;
