package dlsms.feature.messages.delivery;

import dlsms.core.model.Offer;
import dlsms.core.model.OfferResult;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.DeadlineRestarts;
import dlsms.core.rules.LibraryRules;
import dlsms.feature.messages.text.OfferTerms;
import java.time.Instant;
import java.util.Optional;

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
                .filter(entry -> entry.requestedPeriod()
                        .flatMap(span -> state.findOverlapping(seat, span.from(notice.time())))
                        .isEmpty())
                .findFirst();
    }

    static PersonalNotice withDeadlineOf(PersonalNotice notice, WaitlistEntry entry) {
        return notice.withUntil(entry.offer().flatMap(Offer::deadline));
    }

    /** Returns the entry as it will be if the notice is sent now. Returns empty for other kinds of notice. */
    static Optional<WaitlistEntry> whenTold(LibraryState state, PersonalNotice notice, Instant now) {
        return notice.kind() == PersonalNotice.Kind.SEAT_FREE
                ? find(state, notice).map(entry -> new DeadlineRestarts(state, now).whenTold(notice, entry))
                : Optional.empty();
    }

    static Optional<OfferTerms> terms(LibraryState state, PersonalNotice notice, Instant now) {
        return whenTold(state, notice, now)
                .flatMap(entry -> entry.offer()
                        .map(offer -> new OfferTerms(offer.held(), offer.keepsPosition(), givenUp(state, entry, now))));
    }

    private static Optional<OfferTerms.OwnSeat> givenUp(LibraryState state, WaitlistEntry entry, Instant now) {
        if (!(LibraryRules.resultOfAccepting(state, entry, now) instanceof OfferResult.Move move)) {
            return Optional.empty();
        }
        return state.seat(move.reservation().seat())
                .map(seat -> new OfferTerms.OwnSeat(
                        seat.displayName(), seat.isRoom(), move.reservation().slot()));
    }
}
