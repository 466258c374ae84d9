package dlsms.core.rules.waitlist;

import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.OpeningPeriods;
import dlsms.core.rules.context.PartialDecision;
import dlsms.core.rules.context.RuleContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Offers the time that a decision has freed to the waitlist entries without a period, from level 5 on. Like
 * {@link SpanOffers}, it runs after the decision's events have been applied, so no command can forget it.
 */
public final class GapOffers {

    private final RuleContext context;
    private final List<Gap> unofferedGaps = new ArrayList<>();

    private record Gap(FreedTime freed, Slot slot) {}

    /** @param changes the events that may have freed time, which have already been applied */
    public GapOffers(RuleContext context, List<LibraryEvent> changes) {
        this.context = context;
        if (context.state().waitlist().hasEntriesWithoutPeriod()) {
            changes.stream()
                    .flatMap(event -> event.recordChange().stream())
                    .flatMap(changed -> FreedTime.of(context, changed).stream())
                    .filter(freed -> freed.isOffered(context, FreedTime.Timing.AFTERWARDS))
                    .forEach(freed -> unofferedGaps.add(new Gap(freed, context.remainingSlot(freed.slot()))));
        }
    }

    /**
     * Offers each gap that has not been offered yet, unless an entry with a period has priority for a part of it.
     *
     * @param eventSink applies an event to the state
     * @return the events that were applied
     */
    public List<LibraryEvent> notifyWaiters(Consumer<LibraryEvent> eventSink) {
        List<Gap> gaps = List.copyOf(unofferedGaps);
        unofferedGaps.clear();
        List<LibraryEvent> notified = new ArrayList<>();
        for (Gap gap : gaps) {
            Seat seat = context.state().seat(gap.freed().seat().id()).orElseThrow();
            for (Slot part : freeParts(seat, gap.slot())) {
                List<LibraryEvent> offer =
                        OfferRules.notifyNext(context, gap.freed(), seat, part, new PartialDecision());
                offer.forEach(eventSink.andThen(notified::add));
                if (offer.isEmpty()) {
                    unofferedGaps.add(new Gap(gap.freed(), part));
                }
            }
        }
        return notified;
    }

    /** Returns the parts of the slot in which the seat is open, unreserved and not offered to only one user. */
    private List<Slot> freeParts(Seat seat, Slot slot) {
        List<Slot> unavailable = Stream.concat(
                        seat.details().unavailablePeriods(),
                        context.state().waitlist().exclusivelyOfferedSlots(seat.id()))
                .toList();
        return OpeningPeriods.openParts(context.calendar(seat), slot).stream()
                .flatMap(open -> open.withoutAll(unavailable).stream())
                .flatMap(gap -> unreservedParts(seat, gap))
                .toList();
    }

    private Stream<Slot> unreservedParts(Seat seat, Slot slot) {
        List<Slot> parts = new ArrayList<>();
        Slot rest = slot;
        while (rest.start().isBefore(rest.end())) {
            Slot reserved = context.state()
                    .findOverlapping(seat.id(), rest)
                    .map(Reservation::slot)
                    .orElse(new Slot(rest.end(), rest.end()));
            if (reserved.start().isAfter(rest.start())) {
                parts.add(new Slot(rest.start(), reserved.start()));
            }
            rest = rest.from(reserved.end());
        }
        return parts.stream();
    }
}
