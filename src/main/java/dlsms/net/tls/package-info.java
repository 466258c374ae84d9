/**
 * Creates, loads and renews keys and certificates, and secures connections.
 *
 * <p>Start with {@link TlsFolder} for a node's files and {@link SecurePorts} for its connections.
 */
package dlsms.net.tls;
