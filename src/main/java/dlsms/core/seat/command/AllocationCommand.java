package dlsms.core.seat.command;

import dlsms.core.seat.AllocationTerms;
import dlsms.core.seat.value.UserId;
import java.util.List;

/** A command about an allocation. No command lets staff add a ticket, or remove one before the draw. */
public sealed interface AllocationCommand extends LendingCommand {

    /** Is about one allocation. */
    sealed interface OfAllocation extends AllocationCommand {
        int allocation();
    }

    /** Opens an allocation. @param cancelReservations is false if its seats must have none in the period */
    record Announce(AllocationTerms terms, boolean cancelReservations)
            implements AllocationCommand, SeatCommand.ForStaff {}

    /** The actor applies, or changes their wishes. @param code is random, and counts only for a new ticket */
    record Apply(int allocation, String code, List<Integer> wishes, boolean anyOther) implements OfAllocation {

        public Apply {
            wishes = List.copyOf(wishes);
        }
    }

    /** The actor no longer wants a place: they withdraw, leave the line or decline an offer. */
    record Withdraw(int allocation) implements OfAllocation {}

    /**
     * A user accepts an offer, or settles on the place that they have accepted.
     *
     * @param place is the one that the user has seen, or 0 for any
     * @param keep is true if the user doesn't want to move to a better wish
     */
    record Accept(int allocation, UserId user, int place, boolean keep) implements OfAllocation {}

    /** A member of staff enters the public number. @param substitute says which number they have looked up */
    record EnterNumber(int allocation, String pasted, boolean substitute)
            implements OfAllocation, SeatCommand.ForStaff {}

    /** Takes a place out of the allocation, or puts it back. */
    record TakeOut(int allocation, int place, boolean out) implements OfAllocation, SeatCommand.ForStaff {}

    /** Removes a ticket after the draw. */
    record RemoveTicket(int allocation, String code) implements OfAllocation, SeatCommand.ForStaff {}

    /** Stops an allocation. */
    record CancelAllocation(int allocation) implements OfAllocation, SeatCommand.ForStaff {}
}
