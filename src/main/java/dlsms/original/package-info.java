/**
 * The API of the original system, for clients that were written for it. It gets no new methods.
 *
 * <p>Start with {@link OriginalApi} for gRPC and {@link OriginalRoutes} for REST.
 */
package dlsms.original;
