package dlsms.core.seat;

import dlsms.core.seat.value.UserId;
import java.util.Optional;

/** A record about places that are lent for months. {@code LoanBook} holds them. All of them need level 2. */
public sealed interface LoanRecord extends StateRecord permits LoanPlace, Loan, Allocation, Application {

    /** Stands for the user of a record that no longer says whose it was. */
    UserId NOBODY = new UserId(0);

    /** Returns the user whose record it is, if it has one. */
    default Optional<UserId> owner() {
        return Optional.empty();
    }
}
