/**
 * The replicated state in memory, with its indexes and its hash. The package is pure.
 *
 * <p>Start with {@link LibraryState}.
 */
package dlsms.core.model.state;
