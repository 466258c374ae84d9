package dlsms.core.seat.command;

import dlsms.core.seat.PartyWish;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.UserId;

/** A command about the guests or the approval of a reservation. */
public sealed interface PartyCommand extends SeatCommand.OfFeature, SeatCommand.OfReservation {

    /** Replaces the number of people and the guests. */
    record ChangeParty(ReservationId reservation, PartyWish party) implements PartyCommand {}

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
            implements PartyCommand, SeatCommand.ForStaff {

        public DecideApproval(ReservationId reservation, boolean approved) {
            this(reservation, approved, false);
        }
    }
}
