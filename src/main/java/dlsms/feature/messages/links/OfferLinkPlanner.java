package dlsms.feature.messages.links;

import dlsms.core.model.BookingRules;
import dlsms.core.model.Offer;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.WaitlistMark;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.LibraryRules;
import dlsms.feature.messages.links.LinkedAction.Effects;
import dlsms.feature.messages.links.LinkedAction.GivenUp;
import dlsms.feature.messages.links.LinkedAction.OfferState;
import dlsms.feature.messages.links.LinkedAction.Waiting;
import dlsms.feature.reservations.OfferEffects;
import dlsms.feature.reservations.SeatActions;
import dlsms.integration.auth.ActionLink;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines what a link in an offer would do now. An entry doesn't record how its offer ended, so an offer counts as
 * accepted if the user has since reserved its seat for that time. A reservation of another seat may be unrelated.
 */
final class OfferLinkPlanner {

    /** How long before the link's end an accepted stay can lie, if the entry doesn't tell its period. */
    private static final Duration STAY_LENGTH_MAX = Duration.ofDays(1);

    private final LinkContext context;
    private final LibraryState state;
    private final ActionLink link;
    private final Instant now;
    private final SeatId seatId;
    private final Optional<WaitlistEntry> entry;

    OfferLinkPlanner(LinkContext context) {
        this.context = context;
        this.state = context.state();
        this.link = context.link();
        this.now = context.now();
        this.seatId = new SeatId(link.target());
        // Entries that a draw of 1.2 has made for one user can share their time.
        this.entry = state.waitlistOf(link.user()).stream()
                .filter(each -> each.created().equals(link.targetTime()))
                .min(Comparator.comparing((WaitlistEntry each) ->
                                distanceToLink(each.end().orElse(now)))
                        .thenComparing(each -> !hasOfferOfSeat(each)));
    }

    boolean needsHistory() {
        return entry.filter(this::hasOfferOfSeat).isEmpty();
    }

    LinkPlan plan() {
        Optional<LinkedAction> accepted = findAcceptedStay()
                .map(stay -> LinkedAction.of(link, state, stay, !stay.seat().equals(seatId))
                        .with(waiting()));
        if (link.action() == ActionLink.Action.LEAVE_WAITLIST) {
            return planLeave(accepted);
        }
        return accepted.map(OfferLinkPlanner::planAccepted).orElseGet(this::planAccept);
    }

    private LinkPlan planLeave(Optional<LinkedAction> accepted) {
        return entry.filter(this::isOnWaitlist)
                .map(own -> context.planFirstPossible(
                        describeEntry(own), List.of(new LibraryCommand.LeaveWaitlist(own.id()))))
                .orElseGet(() -> LinkPlan.withoutCommand(accepted.or(() -> entry.map(this::describeEntry))
                        .orElseGet(this::describeOffer)
                        .asDone()));
    }

    /** An offer is used up by accepting it, even if the seat is free again after a cancellation or a no-show. */
    private static LinkPlan planAccepted(LinkedAction accepted) {
        return LinkPlan.withoutCommand(
                accepted.stay().orElseThrow().status().isOpen()
                        ? accepted.asDone()
                        : accepted.asRefused(Refusal.WAITLIST_ENTRY_UNKNOWN.rejected()));
    }

    /** A seat that is free can be reserved through the link even without an offer, as anywhere else. */
    private LinkPlan planAccept() {
        LinkedAction offered = describeOffer();
        if (entry.isEmpty()) {
            return LinkPlan.withoutCommand(offered.asRefused(Refusal.WAITLIST_ENTRY_UNKNOWN.rejected()));
        }
        if (hasPassed(entry.get())) {
            return LinkPlan.withoutCommand(offered.asRefused(Refusal.ALREADY_OVER.rejected()));
        }
        List<Slot> slots = candidateSlots(entry.get());
        var party = new PartyRequest(entry.get().people(), List.of());
        Slot period = LibraryRules.offeredPeriod(state, entry.get(), now).orElse(slots.getFirst());
        LinkPlan plan = context.planFirstPossible(
                hasOfferOfSeat(entry.get()) ? offered.withSlot(Optional.of(period)) : offered,
                slots.stream()
                        .map(slot -> new LibraryCommand.Reserve(link.user(), seatId, slot, false, party))
                        .toList());
        return plan.linkedAction().needsSignIn()
                ? LinkPlan.withoutCommand(plan.linkedAction().with(effectsAfterSignIn(entry.get())))
                : plan;
    }

    private Effects effectsAfterSignIn(WaitlistEntry own) {
        OfferEffects effects = OfferEffects.of(state, own, now);
        return new Effects(
                false, false, effects.givenUp().flatMap(stay -> GivenUp.of(state, stay)), effects.needsApproval());
    }

    private LinkedAction describeOffer() {
        return LinkedAction.of(link, linkedSeat(seatId), entry.flatMap(WaitlistEntry::requestedPeriod))
                .with(waiting());
    }

    /** Names the seat that is offered now, or else what the user has asked for. */
    private LinkedAction describeEntry(WaitlistEntry own) {
        LinkedSeat place = own.offer()
                .map(Offer::seat)
                .or(own::seat)
                .flatMap(this::linkedSeat)
                .orElseGet(() -> LinkedSeat.anyIn(state, new Scope(own.branch(), own.area())));
        return LinkedAction.of(link, Optional.of(place), own.requestedPeriod()).with(waiting());
    }

    private Optional<LinkedSeat> linkedSeat(SeatId id) {
        return state.seat(id).map(seat -> LinkedSeat.of(state, seat));
    }

    private Waiting waiting() {
        return entry.map(own -> {
                    Optional<Offer> offer = hasOfferOfSeat(own) ? own.offer() : Optional.empty();
                    return new Waiting(
                            offerState(own),
                            isOnWaitlist(own),
                            offer.flatMap(Offer::deadline),
                            offer.filter(Offer::held).isPresent());
                })
                .orElse(Waiting.OVER);
    }

    private OfferState offerState(WaitlistEntry own) {
        if (own.offer().isPresent()) {
            return hasOfferOfSeat(own) ? OfferState.OPEN : OfferState.REPLACED;
        }
        return own.notified().filter(since -> hasExpired(own, since)).isPresent()
                ? OfferState.EXPIRED
                : OfferState.NONE;
    }

    /** Tells an offer that has run out from a mere notification, which uses up an entry at once. */
    private boolean hasExpired(WaitlistEntry own, Instant notifiedAt) {
        BookingRules rules = state.seat(seatId)
                .map(seat -> LibraryRules.rulesFor(
                        state, seat, link.user(), own.desired().orElse(notifiedAt)))
                .orElse(BookingRules.NONE);
        return LibraryRules.minutesToAnswerOffer(rules)
                .filter(minutes -> !notifiedAt.plus(Duration.ofMinutes(minutes)).isAfter(now))
                .isPresent();
    }

    private boolean hasOfferOfSeat(WaitlistEntry own) {
        return own.offer().filter(offer -> offer.seat().equals(seatId)).isPresent();
    }

    private boolean isOnWaitlist(WaitlistEntry own) {
        return (own.notified().isEmpty() || own.offer().isPresent()) && !hasPassed(own);
    }

    private boolean hasPassed(WaitlistEntry own) {
        return own.end().filter(end -> !end.isAfter(now)).isPresent()
                || own.offer().isEmpty()
                        && own.mark()
                                .filter(WaitlistMark.Expired.class::isInstance)
                                .isPresent();
    }

    /** Returns the latest reservation of the stay that the offer has become. */
    private Optional<Reservation> findAcceptedStay() {
        if (!needsHistory()) {
            return Optional.empty();
        }
        Instant since = entry.flatMap(WaitlistEntry::notified).orElse(link.targetTime());
        Slot period = entry.flatMap(WaitlistEntry::requestedPeriod)
                .orElseGet(() -> new Slot(link.subjectEnd().minus(STAY_LENGTH_MAX), link.expiresAt()));
        List<Reservation> all = Stream.concat(state.reservationsOf(link.user()).stream(), context.history().stream())
                .toList();
        return all.stream()
                .filter(each -> !each.created().isBefore(since) && each.slot().overlaps(period))
                .filter(each -> each.seat().equals(seatId))
                .min(Comparator.comparing((Reservation each) -> !each.status().isOpen())
                        .thenComparing(each -> distanceToLink(each.slot().end())))
                .flatMap(first -> first.findLatestOfStay(all))
                .filter(stay -> stay.status().isOpen()
                        || entry.filter(this::isOnWaitlist).isEmpty());
    }

    private Duration distanceToLink(Instant end) {
        return Duration.between(end, link.subjectEnd()).abs();
    }

    /**
     * Returns the slots to try, longest first. If the entry or its offer has an end time, the only slot ends then.
     * Otherwise the slots have various lengths, up to the default length of a stay.
     */
    private List<Slot> candidateSlots(WaitlistEntry own) {
        WaitlistEntry forSeat = hasOfferOfSeat(own) ? own : own.with(Optional.empty());
        Instant start = forSeat.offer()
                .map(offer -> own.startIn(offer.slot()))
                .or(own::desired)
                .filter(now::isBefore)
                .orElse(now);
        return own.end()
                .or(() -> LibraryRules.offeredPeriod(state, forSeat, now).map(Slot::end))
                .map(Stream::of)
                .orElseGet(() ->
                        SeatActions.candidateEnds(state, seatId, link.user(), start, SeatActions.DEFAULT_STAY_LENGTH))
                .map(end -> new Slot(start, end))
                .toList();
    }
}
