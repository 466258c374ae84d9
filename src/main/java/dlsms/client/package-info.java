/**
 * The Java client. It tries the nodes in turn and retries with the same request id.
 *
 * <p>Start with {@link LibraryClient}.
 */
package dlsms.client;
