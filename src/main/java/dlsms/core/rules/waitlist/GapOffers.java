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

    private GapOffers() {}

    /**
     * Makes and applies the offers that follow from these changes.
     *
     * @param eventSink applies an event to the state
     * @return the events that were applied
     */
    public static List<LibraryEvent> notifyWaiters(
            RuleContext context, List<LibraryEvent> changes, Consumer<LibraryEvent> eventSink) {
        if (!context.state().waitlist().hasEntriesWithoutPeriod()) {
            return List.of();
        }
        List<FreedTime> freedTimes = changes.stream()
                .flatMap(event -> event.recordChange().stream())
                .flatMap(changed -> FreedTime.of(context, changed).stream())
                .filter(freed -> freed.isOffered(context, FreedTime.Timing.AFTERWARDS))
                .toList();
        List<LibraryEvent> notified = new ArrayList<>();
        var partial = new PartialDecision();
        for (FreedTime freed : freedTimes) {
            Seat seat = context.state().seat(freed.seat().id()).orElseThrow();
            for (Slot gap : gapsIn(context, seat, context.remainingSlot(freed.slot()))) {
                OfferRules.notifyNext(context, freed, seat, gap, partial).forEach(eventSink.andThen(notified::add));
            }
        }
        return notified;
    }

    /** Returns the parts of the slot in which the seat is open, unreserved and not offered to only one user. */
    private static List<Slot> gapsIn(RuleContext context, Seat seat, Slot slot) {
        List<Slot> unavailable = Stream.concat(
                        seat.details().unavailablePeriods(),
                        context.state().waitlist().exclusivelyOfferedSlots(seat.id()))
                .toList();
        return OpeningPeriods.openParts(context.calendar(seat), slot).stream()
                .flatMap(open -> open.withoutAll(unavailable).stream())
                .flatMap(gap -> unreservedParts(context, seat, gap))
                .toList();
    }

    private static Stream<Slot> unreservedParts(RuleContext context, Seat seat, Slot slot) {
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
