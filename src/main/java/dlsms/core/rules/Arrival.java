package dlsms.core.rules;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.value.Passage;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;

/**
 * The proof that a user was at a place at a given time.
 *
 * @param known the user's reservations and meetings at that place, ordered by ID: the live ones, and recent ones that
 *     have left the state
 */
record Arrival(UserId user, Proof proof, Instant time, List<Reservation> known) {

    /** Returns whether a gate entry counts even if it was before the check-in, which another member may have made. */
    boolean isOfParty(RuleContext context, Reservation room) {
        return proof == Proof.GATE
                && PartyPresence.isTracked(context, room)
                && time.plus(Passage.STAY_MAX).isAfter(room.slot().start());
    }

    /** Lists a member who has scanned a code as present. The account records a passage through a gate. */
    Reservation withMember(RuleContext context, Reservation there) {
        return proof == Proof.GATE ? there : PartyPresence.with(context, there, user, true);
    }
}
