package dlsms.core.rules.waitlist;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Offer;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.RuleContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Decides when an offer without a deadline is passed on, and when it ends because it is too late to accept it. */
final class StandingOffers {

    private static final Duration PASS_ON_DELAY = Duration.ofMinutes(15);

    /** How late an offer may end after it has become unusable. */
    private static final Duration END_TOLERANCE = Duration.ofSeconds(30);

    private StandingOffers() {}

    /** @param rules rules that set no time for offers. With {@code offer_minutes} 0, the offer is not passed on */
    static Optional<Offer> create(RuleContext context, BookingRules rules, Seat seat, Slot slot, WaitlistEntry waiter) {
        if (!context.has(Behaviour.STANDING_OFFERS) || !waiter.getsStandingOffers()) {
            return Optional.empty();
        }
        Instant limit = rules.has(BookingRule.OFFER_MINUTES)
                ? slot.end()
                : Collections.min(List.of(slot.end(), context.now().plus(PASS_ON_DELAY)));
        return Optional.of(new Offer(seat.id(), slot, usableUntil(context, seat, waiter, limit), Offer.Kind.STANDING));
    }

    /** Returns the event that passes the entry's offer on, or empty if the offer must end instead. */
    static Optional<LibraryEvent> passOn(RuleContext context, WaitlistEntry entry) {
        Offer offer = entry.offer().orElseThrow();
        Seat seat = context.state().seat(offer.seat()).orElseThrow();
        Instant end = offer.slot().end();
        if (!offer.isStanding() || !end.isAfter(context.now()) || !isUsableAt(context, seat, entry, context.now())) {
            return Optional.empty();
        }
        var passedOn = new Offer(seat.id(), offer.slot(), usableUntil(context, seat, entry, end), Offer.Kind.PASSED_ON);
        return Optional.of(
                LibraryEvent.Changed.updated(Cause.OFFER_PASSED_ON, entry, entry.with(Optional.of(passedOn))));
    }

    /**
     * Returns when the rules stop allowing the rest of the entry's period, or {@code limit} if that is earlier. Several
     * rules depend on the time, so a binary search asks them instead of restating each one.
     */
    private static Instant usableUntil(RuleContext context, Seat seat, WaitlistEntry entry, Instant limit) {
        Instant usable = context.now();
        Instant unusable = limit;
        while (usable.plus(END_TOLERANCE).isBefore(unusable)) {
            Instant middle =
                    usable.plusSeconds(Duration.between(usable, unusable).toSeconds() / 2);
            if (isUsableAt(context, seat, entry, middle)) {
                usable = middle;
            } else {
                unusable = middle;
            }
        }
        return unusable;
    }

    private static boolean isUsableAt(RuleContext context, Seat seat, WaitlistEntry entry, Instant time) {
        return entry.requestedPeriod().isEmpty()
                || SpanOffers.mayWait(new RuleContext(context.state(), context.actor(), time), seat, entry);
    }
}
