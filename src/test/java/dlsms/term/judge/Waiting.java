package dlsms.term.judge;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** What a waitlist entry asks for. */
final class Waiting {

    /** The shortest time that is worth an offer, unless the user has named a period. */
    static final Duration USEFUL_TIME_MIN = Duration.ofMinutes(15);

    private Waiting() {}

    static boolean matches(WaitlistEntry entry, Seat seat) {
        return (entry.seat().isPresent() ? entry.seat().get().equals(seat.id()) : entry.isForPlaceOf(seat))
                && entry.accepts(seat)
                && !(seat.isRoom() && isForAnyDesk(entry));
    }

    /** Returns whether the entry names only a branch. Every branch of a term has desks. */
    private static boolean isForAnyDesk(WaitlistEntry entry) {
        return entry.seat().isEmpty()
                && entry.area().isEmpty()
                && entry.requirements().isEmpty()
                && entry.getsStandingOffers();
    }

    /** Returns whether the entry's period or moment has passed. */
    static boolean isOver(WaitlistEntry entry, Instant now) {
        return entry.end().or(entry::desired).filter(end -> !end.isAfter(now)).isPresent();
    }

    /** Returns whether the entry has no offer and will get none. */
    static boolean isSpent(WaitlistEntry entry) {
        return entry.notified().isPresent() && entry.offer().isEmpty();
    }

    /** Returns whether the user still waits with another entry for the same request. */
    static boolean hasTwin(Observations observations, WaitlistEntry entry) {
        return observations.state.waitlistOf(entry.user()).stream()
                .anyMatch(other -> !isSpent(other) && other.isSameRequest(entry));
    }

    /** Returns the rest of the entry's period, or else the shortest reservation that it could make of free time. */
    static Slot wantedTime(Observations observations, WaitlistEntry entry, SeatId seat, Slot free) {
        return entry.requestedPeriod()
                .map(period -> period.from(observations.now()))
                .orElseGet(() -> {
                    Instant start = Collections.max(List.of(entry.desired().orElse(free.start()), observations.now()));
                    int minutes = observations
                            .settings(entry.user(), seat, start)
                            .value(BookingRule.MINUTES_MIN)
                            .orElse(0);
                    return new Slot(
                            start, start.plus(Duration.ofMinutes(Math.max(minutes, USEFUL_TIME_MIN.toMinutes()))));
                });
    }

    /** Returns whether the rules would let the entry's user wait for this seat and time. */
    static boolean mayJoin(Observations observations, WaitlistEntry entry, SeatId seat, Slot slot) {
        var join = new LibraryCommand.JoinWaitlist(
                entry.user(),
                Optional.of(seat),
                entry.branch(),
                Optional.of(slot.start()),
                Optional.of(slot.end()),
                "");
        return observations.dryRun(entry.user(), join) instanceof Outcome.WaitlistJoined;
    }

    static PartyRequest party(WaitlistEntry entry) {
        return new PartyRequest(entry.people(), List.of());
    }

    static LibraryCommand.Reserve reserve(WaitlistEntry entry, SeatId seat, Slot slot) {
        return new LibraryCommand.Reserve(entry.user(), seat, slot, false, party(entry));
    }
}
