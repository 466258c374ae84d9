package dlsms.core.seat.command;

import dlsms.core.seat.PartyWish;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.UserId;

/** A command about the guests or the approval of a reservation. */
public sealed interface PartyCommand extends SeatCommand.SinceTwo, SeatCommand.OfReservation {

    /** Replaces the number of people and the guests. */
    record ChangeParty(ReservationId reservation, PartyWish party) implements PartyCommand {}

    /** A guest confirms or declines. */
    record AnswerInvitation(ReservationId reservation, UserId guest, boolean accepted) implements PartyCommand {}

    /** Staff approve a reservation, or cancel it. */
    record DecideApproval(ReservationId reservation, boolean approved) implements PartyCommand, SeatCommand.ForStaff {}
}
