/**
 * The proxy for outgoing HTTP requests.
 *
 * <p>Start with {@link OutgoingProxy}.
 */
package dlsms.net.proxy;
