package dlsms.term.judge;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks {@link Promise#NO_SEAT_IS_WASTED} whenever a seat becomes free or somebody begins to wait. A seat is not
 * wasted while somebody else has been told of it, or for a user who has another offer to answer.
 */
final class WasteCheck {

    private final Observations observations;

    WasteCheck(Observations seen) {
        this.observations = seen;
    }

    void check(Step step) {
        if (step.events().stream()
                .anyMatch(event -> event instanceof LibraryEvent.WaiterNotified told
                        && told.entry().offer().isEmpty())) {
            return;
        }
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            change.before().filter(before -> before.status().isOpen()).ifPresent(before -> {
                Reservation after = change.record();
                (after.status().occupiesSeat() ? before.slot().without(after.slot()) : Stream.of(before.slot()))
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
                observations
                        .state
                        .waitlistEntry(change.record().id())
                        .ifPresent(entry -> observations.state.seats().forEach(seat -> check(step, entry, seat)));
            }
        }
    }

    private void checkSeat(Step step, SeatId seat, Slot freed) {
        if (freed.end().isAfter(step.time())) {
            observations.state.waitlist().all().stream()
                    .filter(entry -> entry.requestedPeriod()
                            .filter(step.remainder(freed)::overlaps)
                            .isPresent())
                    .forEach(entry -> check(step, entry, observations.seat(seat)));
        }
    }

    private void check(Step step, WaitlistEntry entry, Seat seat) {
        boolean waits = entry.notified().isEmpty()
                && entry.requestedPeriod()
                        .filter(span -> span.end().isAfter(step.time()))
                        .isPresent();
        if (!waits || !entry.seat().map(seat.id()::equals).orElse(entry.isForPlaceOf(seat)) || !entry.accepts(seat)) {
            return;
        }
        Slot slot = step.remainder(entry.requestedPeriod().orElseThrow());
        var party = new PartyRequest(
                entry.requirements().map(SeatRequirements::people).orElse(1), List.of());
        if (observations.isFree(seat, slot)
                && !observations.groundTruth.isExempt(entry.user())
                && observations.state.waitlistOf(entry.user()).stream()
                        .allMatch(other -> other.offer().isEmpty())
                && observations.groundTruth.dryRun(
                                entry.user(), new LibraryCommand.Reserve(entry.user(), seat.id(), slot, false, party))
                        instanceof Outcome.Reserved) {
            observations.report(
                    Promise.NO_SEAT_IS_WASTED,
                    "a free seat is not offered",
                    entry.user(),
                    "seat " + seat.id() + ", entry " + entry.id());
        }
    }
}
