/**
 * Lockers and carrels: loans, keys, and their allocation by a draw.
 *
 * <p>Start with {@link Loans} and {@link Allocations}.
 */
package dlsms.feature.loans;
