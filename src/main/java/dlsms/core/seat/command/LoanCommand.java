package dlsms.core.seat.command;

import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** A command about a loan, or about a place that can be lent. */
public sealed interface LoanCommand extends LendingCommand
        permits LoanCommand.AddLoanPlaces, LoanCommand.OfPlace, LoanCommand.OfLoan, ImportLoans {

    /** A command about one loan place. */
    sealed interface OfPlace extends LoanCommand {
        int place();
    }

    /** A command about one loan. */
    sealed interface OfLoan extends LoanCommand {
        int loan();
    }

    /** Adds lockers or carrels by their labels, or seats. Places that exist already are skipped. */
    record AddLoanPlaces(String branch, String area, LoanPlace.Kind kind, List<String> labels, List<SeatId> seats)
            implements LoanCommand, SeatCommand.ForStaff {

        public AddLoanPlaces {
            labels = List.copyOf(labels);
            seats = List.copyOf(seats);
        }
    }

    /** Marks a place as out of order, which ends its loans and removes it from allocations, or as repaired. */
    record SetOutOfOrder(int place, boolean outOfOrder) implements OfPlace, SeatCommand.ForStaff {}

    /** Removes a place to which no loan or allocation refers. */
    record RemoveLoanPlace(int place) implements OfPlace, SeatCommand.ForStaff {}

    /**
     * Lends a place without a draw.
     *
     * @param cancelReservations whether to cancel conflicting reservations; if false, a conflict causes a refusal
     */
    record Lend(int place, UserId user, RuleTerms.Days days, int extensionDays, boolean cancelReservations)
            implements OfPlace, SeatCommand.ForStaff {}

    /**
     * Records that the holder received the key or the lock code.
     *
     * @param key the number on the key
     */
    record HandOver(int loan, String key, boolean isCode) implements OfLoan, SeatCommand.ForStaff {}

    /** Records that the key was returned or lost, or that the lock code was changed. */
    record TakeBack(int loan, boolean lost) implements OfLoan, SeatCommand.ForStaff {}

    /** Reminds the holder of an overdue key. */
    record Remind(int loan) implements OfLoan, SeatCommand.ForStaff {}

    /**
     * Extends a loan. A loan can be extended only once.
     *
     * @param last the new last day, or empty for the longest possible extension
     */
    record ExtendLoan(int loan, Optional<LocalDate> last) implements OfLoan {}

    /**
     * Ends a loan early.
     *
     * @param atDesk true if the holder returns the place and its key at the desk
     */
    record EndLoan(int loan, boolean atDesk) implements OfLoan {}
}
