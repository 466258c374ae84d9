/**
 * The Java client. It tries the nodes in turn and retries with the same request id. Its public types are a released
 * interface.
 *
 * <p>Start with {@link LibraryClient}.
 */
package dlsms.client;
