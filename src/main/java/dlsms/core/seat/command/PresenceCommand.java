package dlsms.core.seat.command;

import dlsms.core.seat.Scope;
import dlsms.core.seat.value.Passage;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A command about who is in the library. The node that took the call has checked the code or the key. */
public sealed interface PresenceCommand extends SeatCommand.SinceTwo {

    /**
     * The user has scanned the code of a screen.
     *
     * @param time of the scan
     * @param recent the user's newest reservations. Some may have been released since the scan
     */
    record Arrive(UserId user, Scope place, Instant time, List<ReservationId> recent) implements PresenceCommand {}

    /** The user's card has passed a gate. @param recent as for {@link Arrive} */
    record PassGate(UserId user, Passage passage, List<ReservationId> recent)
            implements PresenceCommand, SeatCommand.ForStaff {}

    /** The actor reports that nobody sits at a seat whose user has checked in. */
    record ReportEmpty(SeatId seat, Optional<Proof> proof) implements PresenceCommand, SeatCommand.OfSeat {}

    /** A screen of a branch or an area works, so codes are needed there. */
    record SeeScreen(Scope place) implements PresenceCommand, SeatCommand.ForStaff {}

    /** No screen of an area works, so no code is needed there. */
    record SuspendPresence(Scope area) implements PresenceCommand, SeatCommand.ForStaff {}
}
