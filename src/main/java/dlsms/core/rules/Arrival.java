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

    /** Returns whether a gate entry counts for a group room even if it precedes another member's check-in. */
    boolean isOfParty(RuleContext context, Reservation room) {
        return proof == Proof.GATE
                && PartyPresence.isTracked(context, room)
                && time.plus(Passage.STAY_MAX).isAfter(room.slot().start());
    }

    /** Marks the user as present after a scan. Gate passages are recorded in the account instead. */
    Reservation withMember(RuleContext context, Reservation there) {
        return proof == Proof.GATE ? there : PartyPresence.with(context, there, user, true);
    }
}
