package dlsms.core.rules.presence;

import dlsms.core.model.Reservation;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.KnownPresence;
import java.time.Instant;
import java.util.List;

/**
 * The proof that a user was at a place at a given time.
 *
 * @param reservations the user's reservations and meetings at that place, ordered by ID: the live ones, and recent ones
 *     that are no longer in memory
 */
public record Arrival(UserId user, Proof proof, Instant time, List<Reservation> reservations) {

    /**
     * Returns whether this is a gate entry that proves presence for a group room. Such an entry is valid even if it
     * happened before another party member checked in.
     */
    public boolean provesPartyPresence(Reservation room) {
        return proof == Proof.GATE
                && KnownPresence.isTracked(room)
                && time.plus(Passage.PRESENCE_DURATION_MAX).isAfter(room.slot().start());
    }

    /**
     * Marks the user as present in the reservation if this arrival is a scan of a screen's code. A gate passage needs
     * no such mark, because it is recorded in the user's account.
     */
    public Reservation markPresent(Reservation reservation) {
        return proof == Proof.GATE ? reservation : PartyPresence.withPresence(reservation, user, true);
    }
}
