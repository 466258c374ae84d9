package dlsms.term.judge;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.SeatNeeds;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks {@link Promise#NO_SEAT_IS_WASTED} whenever a seat becomes free or somebody begins to wait. A seat is not
 * wasted while somebody else has been told of it, or for a user who has another offer to answer.
 */
final class WasteCheck {

    private final Observations seen;

    WasteCheck(Observations seen) {
        this.seen = seen;
    }

    void check(Step step) {
        if (step.events().stream()
                .anyMatch(event -> event instanceof SeatEvent.WaiterNotified told
                        && told.entry().offer().isEmpty())) {
            return;
        }
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            change.before().filter(before -> before.status().isOpen()).ifPresent(before -> {
                Reservation after = change.record();
                (after.status().blocks() ? before.slot().without(after.slot()) : Stream.of(before.slot()))
                        .forEach(freed -> checkSeat(step, before.seat(), freed));
            });
        }
        step.changes(Seat.class).stream()
                .filter(change -> !change.before().equals(change.after()))
                .forEach(change -> checkSeat(step, change.record().id(), new Slot(step.time(), Instant.MAX)));
        for (Step.Change<WaitlistEntry> change : step.changes(WaitlistEntry.class)) {
            change.before()
                    .flatMap(WaitlistEntry::offer)
                    .ifPresent(offer -> checkSeat(step, offer.seat(), offer.slot()));
            if (change.cause() != Cause.WAIT_HOPELESS) {
                seen.state
                        .waitlistEntry(change.record().id())
                        .ifPresent(entry -> seen.state.seats().forEach(seat -> check(step, entry, seat)));
            }
        }
    }

    private void checkSeat(Step step, SeatId seat, Slot freed) {
        if (freed.end().isAfter(step.time())) {
            seen.state.waitlist().all().stream()
                    .filter(entry ->
                            entry.span().filter(step.rest(freed)::overlaps).isPresent())
                    .forEach(entry -> check(step, entry, seen.seat(seat)));
        }
    }

    private void check(Step step, WaitlistEntry entry, Seat seat) {
        boolean waits = entry.notified().isEmpty()
                && entry.span().filter(span -> span.end().isAfter(step.time())).isPresent();
        if (!waits || !entry.seat().map(seat.id()::equals).orElse(entry.isForPlaceOf(seat)) || !entry.accepts(seat)) {
            return;
        }
        Slot slot = step.rest(entry.span().orElseThrow());
        var party = new PartyWish(entry.needs().map(SeatNeeds::people).orElse(1), List.of());
        if (seen.isFree(seat, slot)
                && !seen.facts.isExempt(entry.user())
                && seen.state.waitlistOf(entry.user()).stream()
                        .allMatch(other -> other.offer().isEmpty())
                && seen.facts.answerTo(
                                entry.user(), new SeatCommand.Reserve(entry.user(), seat.id(), slot, false, party))
                        instanceof Outcome.Reserved) {
            seen.found(
                    Promise.NO_SEAT_IS_WASTED,
                    "a free seat is not offered",
                    entry.user(),
                    "seat " + seat.id() + ", entry " + entry.id());
        }
    }
}
