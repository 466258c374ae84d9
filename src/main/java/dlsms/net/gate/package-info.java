/**
 * Limits the connections, calls and bytes of each address on the public port.
 *
 * <p>Start with {@link Gate}. {@link Limit} lists the limits.
 */
package dlsms.net.gate;
