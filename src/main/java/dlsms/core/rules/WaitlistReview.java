package dlsms.core.rules;

import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Guest;
import dlsms.core.seat.Offer;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Updates the waitlist entries of users whose reservations or rules have changed, from level 3 on. An entry for any
 * seat of a place ends when its user gets such a seat. An offer that can no longer be taken goes to the next user,
 * and its entry waits again in its old position.
 */
final class WaitlistReview {

    private final RuleContext context;
    private final Consumer<SeatEvent> happens;
    private final List<SeatEvent> applied = new ArrayList<>();
    private final List<Reservation> added = new ArrayList<>();
    private final SortedSet<UserId> users = new TreeSet<>();

    private WaitlistReview(RuleContext context, Consumer<SeatEvent> happens) {
        this.context = context;
        this.happens = happens;
    }

    /**
     * Reviews the waitlist entries that a decision affects.
     *
     * @param events the decision's events, which have already been applied
     * @param happens applies an event to the state
     * @return the further events that were applied
     */
    static List<SeatEvent> apply(RuleContext context, List<SeatEvent> events, Consumer<SeatEvent> happens) {
        if (!context.has(Behaviour.WAITLIST_REVIEW) || context.state().waitlistEntries() == 0) {
            return List.of();
        }
        var review = new WaitlistReview(context, happens);
        events.forEach(event -> event.changed().ifPresent(review::note));
        // If two offers are mutually exclusive, the older entry keeps its offer.
        review.users.forEach(user -> context.state().waitlistOf(user).reversed().forEach(review::review));
        return review.applied;
    }

    private void note(SeatEvent.Changed changed) {
        if (changed.record() instanceof BookingRules) {
            context.state().waitlist().all().stream()
                    .filter(entry -> entry.offer().isPresent())
                    .forEach(entry -> users.add(entry.user()));
        } else if (changed.record() instanceof Reservation after) {
            Reservation before = (Reservation) changed.before().orElse(after);
            if (before.status().isOpen() && !changed.before().equals(changed.after())) {
                users.add(after.user());
                after.party().guests().stream().filter(Guest::hasConfirmed).forEach(guest -> users.add(guest.user()));
            }
            if (changed.before().isEmpty() && after.status().isOpen()) {
                added.add(after);
            }
            if (after.status().isOpen()) {
                noteOffersOf(after.seat());
            }
        } else if (changed.record() instanceof WaitlistEntry told
                && told.offer().filter(Offer::held).isPresent()) {
            SeatId seat = told.offer().orElseThrow().seat();
            if (context.state().offersOf(seat).size() > 1) {
                noteOffersOf(seat);
            }
        } else if (changed.record() instanceof Seat seat) {
            noteOffersOf(seat.id());
        } else if (changed.cause() == Cause.USER_CHANGED && context.has(Behaviour.DISPLACED_REQUESTS)) {
            users.add(((User) changed.record()).id());
        }
    }

    private void noteOffersOf(SeatId seat) {
        if (context.has(Behaviour.DISPLACED_REQUESTS)) {
            context.state().offersOf(seat).forEach(entry -> users.add(entry.user()));
        }
    }

    private void review(WaitlistEntry entry) {
        if (added.stream().anyMatch(made -> fulfils(made, entry))) {
            end(entry, SeatEvent.Changed.removed(Cause.WAIT_FULFILLED, entry));
        } else if (entry.offer().filter(offer -> isUseless(entry, offer)).isPresent()) {
            end(
                    entry,
                    SeatEvent.Changed.updated(
                            Cause.OFFER_WITHDRAWN, entry, OfferRules.waitingAgain(context.state(), entry)));
        }
    }

    private boolean fulfils(Reservation made, WaitlistEntry entry) {
        Optional<Slot> wanted = entry.span()
                .or(() -> entry.desired().map(moment -> new Slot(moment, moment.plusNanos(1_000))))
                .filter(slot -> slot.end().isAfter(context.now()));
        return made.user().equals(entry.user())
                && entry.seat().isEmpty()
                && (entry.notified().isEmpty() || entry.offer().isPresent())
                && entry.isForPlaceOf(context.seatOf(made))
                && entry.accepts(context.seatOf(made))
                && wanted.filter(slot -> context.rest(slot)
                                .without(made.slot())
                                .findAny()
                                .isEmpty())
                        .isPresent();
    }

    private boolean isUseless(WaitlistEntry entry, Offer offer) {
        Seat seat = context.state().seat(offer.seat()).orElseThrow();
        Slot rest = context.rest(offer.slot());
        return offer.slot().end().isAfter(context.now())
                && (isLost(entry, seat, rest) || !OfferChecks.canTake(context, seat, entry, rest, new DoneSoFar()));
    }

    /** Returns whether the offered seat no longer suits, or somebody else has got it, such as through staff. */
    private boolean isLost(WaitlistEntry entry, Seat seat, Slot rest) {
        return context.has(Behaviour.DISPLACED_REQUESTS)
                && (!entry.accepts(seat)
                        || BookingRuleChecks.wrongGroup(
                                        context.by(entry.user()).about(rest).binding(seat, entry.user()))
                                .isPresent()
                        || context.state()
                                .overlapping(
                                        seat.id(),
                                        OfferChecks.wanted(context, seat, entry, rest)
                                                .within(rest))
                                .isPresent());
    }

    private void end(WaitlistEntry entry, SeatEvent event) {
        apply(event);
        OfferRules.declined(context, entry, new DoneSoFar()).forEach(this::apply);
    }

    private void apply(SeatEvent event) {
        happens.accept(event);
        applied.add(event);
    }
}
