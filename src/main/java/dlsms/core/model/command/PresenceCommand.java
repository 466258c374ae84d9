package dlsms.core.model.command;

import dlsms.core.model.Scope;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A command about proof of presence. The node that received the request has already verified the code or key. */
public sealed interface PresenceCommand extends LibraryCommand.FeatureCommand {

    /**
     * Reports that the user scanned a screen's code.
     *
     * @param time the time of the scan
     * @param recent the user's newest reservations, including any whose seat was released between the scan and this
     *     command
     */
    record Arrive(UserId user, Scope place, Instant time, List<ReservationId> recent) implements PresenceCommand {}

    /**
     * Reports that the user's card has passed a gate.
     *
     * @param recent the user's newest reservations, as in {@link Arrive}
     */
    record PassGate(UserId user, Passage passage, List<ReservationId> recent)
            implements PresenceCommand, LibraryCommand.StaffOnly {}

    /** Reports that a checked-in user's seat is empty. */
    record ReportEmpty(SeatId seat, Optional<Proof> proof) implements PresenceCommand, LibraryCommand.SeatScoped {}

    /**
     * Reports what staff saw on a round of an area.
     *
     * @param seatCount the seats that were neither closed nor lent
     * @param checkedInCount the seats that were checked in and not on a break, including the empty ones
     * @param unreservedCount the free seats where somebody sat
     */
    record FinishRound(
            Scope area,
            Instant start,
            int seatCount,
            int checkedInCount,
            List<EmptySeat> emptySeats,
            int unreservedCount)
            implements PresenceCommand, LibraryCommand.StaffOnly {

        @Override
        public Level requiredLevel() {
            return Behaviour.ROUNDS.level();
        }
    }

    /** A checked-in reservation whose seat staff saw empty at this time. */
    record EmptySeat(ReservationId reservation, Instant time) {}

    /** Reports that staff have cleared a seat that its holder didn't return to. */
    record ClearSeat(SeatId seat) implements PresenceCommand, LibraryCommand.SeatScoped, LibraryCommand.StaffOnly {

        @Override
        public Level requiredLevel() {
            return Behaviour.ROUNDS.level();
        }
    }

    /** Reports that a screen in a branch or area is online, so check-in there requires a code. */
    record SeeScreen(Scope place) implements PresenceCommand, LibraryCommand.StaffOnly {}

    /** Reports that all screens of an area are offline, so check-in there requires no code. */
    record SuspendPresence(Scope area) implements PresenceCommand, LibraryCommand.StaffOnly {}
}
