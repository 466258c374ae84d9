package dlsms.feature.reservations;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.OfferResult;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.LibraryRules;
import java.time.Instant;
import java.util.Optional;

/**
 * What accepting a waitlist offer means besides getting the seat. Messages, links and the API only put it into words.
 *
 * @param givenUp the user's reservation of another seat, which ends
 * @param needsApproval whether the new reservation would await the library's approval
 * @param needsGuests whether guests would have to confirm it
 */
public record OfferEffects(Optional<Reservation> givenUp, boolean needsApproval, boolean needsGuests) {

    public static final OfferEffects NONE = new OfferEffects(Optional.empty(), false, false);

    /** Returns {@link #NONE} if the entry has no offer. */
    public static OfferEffects of(LibraryState state, WaitlistEntry entry, Instant now) {
        return entry.offer()
                .map(offer -> {
                    Seat seat = state.seat(offer.seat()).orElseThrow();
                    BookingRules rules = LibraryRules.rulesFor(state, seat, entry.user(), entry.startIn(offer.slot()));
                    return new OfferEffects(
                            givenUp(LibraryRules.resultOfAccepting(state, entry, now), seat.id()),
                            rules.isEnabled(BookingRule.APPROVAL_HOURS),
                            rules.isEnabled(BookingRule.CONFIRMATIONS_MIN));
                })
                .orElse(NONE);
    }

    /** Returns the reservation that the result replaces. One that only grows at its own seat isn't given up. */
    public static Optional<Reservation> givenUp(OfferResult result, SeatId offered) {
        return result instanceof OfferResult.Move move
                        && !move.reservation().seat().equals(offered)
                ? Optional.of(move.reservation())
                : Optional.empty();
    }
}
