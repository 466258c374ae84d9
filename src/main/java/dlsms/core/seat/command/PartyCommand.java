package dlsms.core.seat.command;

import dlsms.core.seat.PartyWish;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.UserId;

/** A command about the guests or the approval of a reservation. */
public sealed interface PartyCommand extends SeatCommand.SinceTwo, SeatCommand.OfReservation {

    /** Replaces the number of people and the guests. */
    record ChangeParty(ReservationId reservation, PartyWish party) implements PartyCommand {}

    /** Records that a guest confirms or declines an invitation. */
    record AnswerInvitation(ReservationId reservation, UserId guest, boolean accepted) implements PartyCommand {}

    /** Approves a reservation, or refuses approval and cancels it. */
    record DecideApproval(ReservationId reservation, boolean approved) implements PartyCommand, SeatCommand.ForStaff {}
}
