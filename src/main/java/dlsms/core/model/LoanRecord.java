package dlsms.core.model;

import dlsms.core.model.value.UserId;
import java.util.Optional;

/** A record about long-term loans, held by {@code LoanBook}. */
public sealed interface LoanRecord extends StateRecord permits LoanPlace, Loan, Allocation, Application {

    /** The placeholder for the user of an anonymized record. */
    UserId ANONYMOUS_USER = new UserId(0);

    /** Returns the user to whom the record belongs, if any. */
    default Optional<UserId> owner() {
        return Optional.empty();
    }
}
