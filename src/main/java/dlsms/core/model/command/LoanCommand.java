package dlsms.core.model.command;

import dlsms.core.model.LoanPlace;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** A command about a loan, or about a place that can be lent. */
public sealed interface LoanCommand extends LendingCommand
        permits LoanCommand.AddLoanPlaces, LoanCommand.PlaceScoped, LoanCommand.LoanScoped, ImportLoans {

    /** A command about one loan place. */
    sealed interface PlaceScoped extends LoanCommand {
        int place();
    }

    /** A command about one loan. */
    sealed interface LoanScoped extends LoanCommand {
        int loan();
    }

    /** A command that says that the holder of a loan is at the lent seat. */
    sealed interface SeatUse extends LoanScoped {
        @Override
        default Level requiredLevel() {
            return Behaviour.LENT_SEAT_USE.level();
        }
    }

    /** Adds loan places: lockers or carrels by label, or seats by id. Places that exist already are skipped. */
    record AddLoanPlaces(String branch, String area, LoanPlace.Kind kind, List<String> labels, List<SeatId> seats)
            implements LoanCommand, LibraryCommand.StaffOnly {

        public AddLoanPlaces {
            labels = List.copyOf(labels);
            seats = List.copyOf(seats);
        }
    }

    /**
     * Marks a place as out of order or as repaired. Marking it as out of order ends its loans and removes it from
     * allocations.
     */
    record SetOutOfOrder(int place, boolean outOfOrder) implements PlaceScoped, LibraryCommand.StaffOnly {}

    /** Removes a place to which no loan or allocation refers. */
    record RemoveLoanPlace(int place) implements PlaceScoped, LibraryCommand.StaffOnly {}

    /**
     * Lends a place without a draw.
     *
     * @param cancelReservations whether to cancel reservations that can't move; if false, they cause a refusal
     */
    record Lend(int place, UserId user, RuleTerms.Days days, int extensionDays, boolean cancelReservations)
            implements PlaceScoped, LibraryCommand.StaffOnly {}

    /**
     * Records that the holder received the key or the lock code.
     *
     * @param key the number on the key
     */
    record HandOver(int loan, String key, boolean isCode) implements LoanScoped, LibraryCommand.StaffOnly {}

    /** Records that the key was returned or lost, or that the lock code was changed. */
    record TakeBack(int loan, boolean lost) implements LoanScoped, LibraryCommand.StaffOnly {}

    /** Reminds the holder of an overdue key. */
    record Remind(int loan) implements LoanScoped, LibraryCommand.StaffOnly {}

    /**
     * Extends a loan. A loan can be extended only once.
     *
     * @param last the new last day, or empty for the longest possible extension
     */
    record ExtendLoan(int loan, Optional<LocalDate> last) implements LoanScoped {}

    /**
     * Ends a loan early.
     *
     * @param atDesk true if the holder returns the place and its key at the desk
     */
    record EndLoan(int loan, boolean atDesk) implements LoanScoped {}

    /** Records that the holder uses the lent seat today. */
    record RecordUse(int loan) implements SeatUse {}

    /** Reports that somebody else sits in the lent seat. It also counts as a use. */
    record ReportOccupied(int loan) implements SeatUse {}
}
