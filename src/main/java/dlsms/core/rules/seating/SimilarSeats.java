package dlsms.core.rules.seating;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.RuleContext;
import java.util.BitSet;
import java.util.Collections;
import java.util.Optional;

/**
 * Chooses {@linkplain ReplacementSeats replacement seats} for a list of changes, one change at a time. Staff move
 * people because something is wrong with their seats, so nobody gets a seat that an earlier such move has left.
 */
public final class SimilarSeats {

    private final RuleContext context;
    private final ReplacementSeats replacements;
    private final BitSet avoidedSeats = new BitSet();
    private final BitSet changedSeats = new BitSet();
    private int moveCount;

    /** @param context has the draft to which the changes are applied */
    public SimilarSeats(RuleContext context) {
        this.context = context;
        this.replacements = new ReplacementSeats(context, context.state().calendars(), Collections.emptyMap());
    }

    /** Returns another seat for the period, with all features if possible, or else without some comforts. */
    public Optional<Seat> find(Reservation reservation, Slot period) {
        var avoided = (BitSet) avoidedSeats.clone();
        avoided.set(reservation.seat().value());
        replacements.restart(avoided, changedSeats, moveCount);
        var need = new SeatNeed(reservation, context.seatOf(reservation), period);
        return replacements.find(need).or(() -> need.relaxed().flatMap(replacements::find));
    }

    public Outcome.Rejected refusalFor(Reservation reservation) {
        var need = new SeatNeed(reservation, context.seatOf(reservation), reservation.slot());
        return Refusal.NO_SIMILAR_SEAT.rejected(need.people());
    }

    /** Records an allowed change of any kind. */
    public void onChanged(Reservation before, Reservation after, boolean isToSimilarSeat) {
        changedSeats.set(before.seat().value());
        if (isToSimilarSeat) {
            avoidedSeats.set(before.seat().value());
            replacements.assign(after);
            moveCount += 1;
        }
    }
}
