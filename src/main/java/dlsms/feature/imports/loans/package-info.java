/**
 * Imports and exports lockers, carrels and their loans.
 *
 * <p>Start with {@link LoanImports}. {@link LoanTable} compares a table with the stored loans.
 */
package dlsms.feature.imports.loans;
