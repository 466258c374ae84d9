package dlsms.core.model.command;

import dlsms.core.model.AllocationTerms;
import dlsms.core.model.value.UserId;
import java.util.List;

/** A command about an allocation. No command lets staff add a ticket, or remove one before the draw. */
public sealed interface AllocationCommand extends LendingCommand {

    /** A command about one existing allocation. */
    sealed interface AllocationScoped extends AllocationCommand {
        int allocation();
    }

    /**
     * Opens an allocation.
     *
     * @param cancelReservations whether to cancel reservations that can't move; if false, they cause a refusal
     */
    record Announce(AllocationTerms terms, boolean cancelReservations)
            implements AllocationCommand, LibraryCommand.StaffOnly {}

    /**
     * Submits the actor's application, or changes its list of preferred places.
     *
     * @param code a random ticket code, used only for a new application
     */
    record Apply(int allocation, String code, List<Integer> wishes, boolean anyOther) implements AllocationScoped {

        public Apply {
            wishes = List.copyOf(wishes);
        }
    }

    /** Withdraws the actor's application, which also declines an open offer. */
    record Withdraw(int allocation) implements AllocationScoped {}

    /**
     * Accepts the offer of a place. A user who has already accepted can send this command again to set {@code keep}.
     *
     * @param place the offered place as it was shown to the user, or 0 to accept whichever place is offered
     * @param keep true if the user keeps this place even if a preferred one becomes free
     */
    record Accept(int allocation, UserId user, int place, boolean keep) implements AllocationScoped {}

    /**
     * Enters the public number for a draw, on behalf of one member of staff.
     *
     * @param substitute true if the entered number is the fallback number
     */
    record EnterNumber(int allocation, String input, boolean substitute)
            implements AllocationScoped, LibraryCommand.StaffOnly {}

    /** Takes a place out of the allocation, or puts it back. */
    record TakeOut(int allocation, int place, boolean out) implements AllocationScoped, LibraryCommand.StaffOnly {}

    /** Removes a ticket after the draw. */
    record RemoveTicket(int allocation, String code) implements AllocationScoped, LibraryCommand.StaffOnly {}

    record CancelAllocation(int allocation) implements AllocationScoped, LibraryCommand.StaffOnly {}
}
