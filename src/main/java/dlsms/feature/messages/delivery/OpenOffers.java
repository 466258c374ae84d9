package dlsms.feature.messages.delivery;

import dlsms.core.model.Offer;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.feature.messages.text.MessageContent.SeatLocation;
import dlsms.feature.messages.text.OfferTerms;
import dlsms.feature.reservations.OfferEffects;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;

/** Looks up the waitlist offer that a notice of a free seat stands for. */
final class OpenOffers {

    private OpenOffers() {}

    /** Returns the notified entry, or empty if the offer has ended or the seat has been taken. */
    static Optional<WaitlistEntry> find(LibraryState state, PersonalNotice notice) {
        SeatId seat = notice.seat().orElseThrow();
        return state.waitlistOf(notice.user()).stream()
                .filter(entry ->
                        entry.notified().isPresent() && notice.since().stream().allMatch(entry.created()::equals))
                .filter(entry -> entry.offer().map(Offer::seat).orElse(seat).equals(seat))
                // The rules withdraw an offer whose seat is taken. It can begin later than the requested period.
                .filter(entry -> entry.offer().isPresent()
                        || entry.requestedPeriod()
                                .flatMap(span -> state.findOverlapping(seat, span.from(notice.time())))
                                .isEmpty())
                .min(Comparator.comparing(entry -> entry.offer().isEmpty())); // entries of 1.2 can share their time
    }

    static PersonalNotice withDeadlineOf(PersonalNotice notice, WaitlistEntry entry) {
        return notice.withUntil(entry.offer().flatMap(Offer::deadline));
    }

    /** Returns empty if the entry was merely notified. */
    static Optional<OfferTerms> terms(
            LibraryState state, WaitlistEntry entry, Instant now, Function<Seat, SeatLocation> locate) {
        return entry.offer().map(offer -> {
            OfferEffects effects = OfferEffects.of(state, entry, now);
            Optional<OfferTerms.OwnSeat> givenUp = effects.givenUp()
                    .flatMap(own ->
                            state.seat(own.seat()).map(seat -> new OfferTerms.OwnSeat(locate.apply(seat), own.slot())));
            return new OfferTerms(
                    offer.held(),
                    offer.keepsPosition(),
                    offer.slot().end(),
                    givenUp,
                    effects.needsApproval(),
                    effects.needsGuests());
        });
    }
}
