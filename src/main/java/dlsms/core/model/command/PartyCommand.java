package dlsms.core.model.command;

import dlsms.core.model.PartyRequest;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;

/** A command about the guests or the approval of a reservation. */
public sealed interface PartyCommand extends LibraryCommand.FeatureCommand, LibraryCommand.ReservationScoped {

    /** Replaces the number of people and the guests. */
    record ChangeParty(ReservationId reservation, PartyRequest party) implements PartyCommand {}

    /**
     * Records that a guest confirms or declines an invitation.
     *
     * @param wholeSeries whether the answer also applies to the guest's unanswered invitations of the same series
     */
    record AnswerInvitation(ReservationId reservation, UserId guest, boolean accepted, boolean wholeSeries)
            implements PartyCommand {

        public AnswerInvitation(ReservationId reservation, UserId guest, boolean accepted) {
            this(reservation, guest, accepted, false);
        }
    }

    /**
     * Approves a reservation, or refuses approval and cancels it.
     *
     * @param wholeSeries whether the decision also applies to the undecided reservations of the same series and branch
     */
    record DecideApproval(ReservationId reservation, boolean approved, boolean wholeSeries)
            implements PartyCommand, LibraryCommand.StaffOnly {

        public DecideApproval(ReservationId reservation, boolean approved) {
            this(reservation, approved, false);
        }
    }
}
