package dlsms.core.seat.command;

import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** A command about a place for loans, or about a loan. */
public sealed interface LoanCommand extends LendingCommand {

    /** Is about one place. */
    sealed interface OfPlace extends LoanCommand {
        int place();
    }

    /** Is about one loan. */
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

    /** A place is broken, which ends its loans and takes it out of allocations, or it is repaired. */
    record SetOutOfOrder(int place, boolean outOfOrder) implements OfPlace, SeatCommand.ForStaff {}

    /** Removes a place to which no loan or allocation refers. */
    record RemoveLoanPlace(int place) implements OfPlace, SeatCommand.ForStaff {}

    /** Lends a place without a draw. @param cancelReservations is false if a seat must have none in that time */
    record Lend(int place, UserId user, RuleTerms.Days days, int extensionDays, boolean cancelReservations)
            implements OfPlace, SeatCommand.ForStaff {}

    /** The holder gets the key, or is told the code. @param key is the number on the key */
    record HandOver(int loan, String key, boolean isCode) implements OfLoan, SeatCommand.ForStaff {}

    /** The key is back or lost, or the code is changed. */
    record TakeBack(int loan, boolean lost) implements OfLoan, SeatCommand.ForStaff {}

    /** Reminds the holder of an overdue key. */
    record Remind(int loan) implements OfLoan, SeatCommand.ForStaff {}

    /** Extends a loan, once. @param last is absent for the longest extension */
    record ExtendLoan(int loan, Optional<LocalDate> last) implements OfLoan {}

    /** Ends a loan early. @param atDesk is true if the holder gives the place back at the desk, with its key */
    record EndLoan(int loan, boolean atDesk) implements OfLoan {}
}
