/**
 * What all use cases share: access to the node, input checks, permissions and errors.
 *
 * <p>Start with {@link Gateway}. A use case takes a {@link Call}, blocks, and fails with a {@link FailureException}.
 */
package dlsms.service;
