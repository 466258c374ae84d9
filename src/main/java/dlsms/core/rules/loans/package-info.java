/**
 * Loans of lockers and carrels, and their allocation.
 *
 * <p>Start with {@link LoanRules}.
 */
package dlsms.core.rules.loans;
