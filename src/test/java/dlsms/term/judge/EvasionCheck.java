package dlsms.term.judge;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Guest;
import dlsms.core.seat.Reservation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Checks one part of {@link Promise#LIMITS_HOLD}: guests who never came don't spare their host a penalty. */
final class EvasionCheck {

    private final Observations seen;

    EvasionCheck(Observations seen) {
        this.seen = seen;
    }

    void check(Step step) {
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation room = change.record();
            if (change.cause() == Cause.STAYED_AWAY && hadNoGuests(room) && isPenaltyDue(room, step)) {
                seen.found(
                        Promise.LIMITS_HOLD,
                        "no penalty for leaving a room whose guests never came",
                        room.user(),
                        "reservation " + room.id());
            }
        }
    }

    private boolean hadNoGuests(Reservation room) {
        Instant earliest = room.staySlot().start().minus(Duration.ofHours(1));
        List<Guest> guests = room.party().distinctGuests();
        return !guests.isEmpty()
                && guests.stream()
                        .allMatch(guest -> guest.hasDeclined()
                                && !seen.facts.hasVisitedSince(guest.user(), earliest)
                                && !seen.facts.hasUnreportedPassage(guest.user()));
    }

    private boolean isPenaltyDue(Reservation room, Step step) {
        BookingRules settings =
                seen.settings(room.user(), room.seat(), room.slot().start());
        return settings.isOn(BookingRule.LATE_RETURN_COUNTS)
                && settings.has(BookingRule.NO_SHOWS_MAX)
                && !room.details().interrupted()
                && !room.details().noCheckIn()
                && room.details().problem().isEmpty()
                && seen.standing(room.user()).penalties().stream()
                        .noneMatch(each -> each.noShows().contains(room.slot().start())
                                || each.suspension(step.time()).isPresent());
    }
}
