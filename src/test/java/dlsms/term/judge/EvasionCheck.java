package dlsms.term.judge;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.Guest;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.ReservationId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks one part of {@link Promise#LIMITS_HOLD}: guests who never came don't spare their host a penalty. The exception
 * is a room that was checked in because a gate had not yet reported a guest's exit, since its host was told that it was
 * in use.
 */
final class EvasionCheck {

    private final Observations observations;
    private final Set<ReservationId> wronglyCheckedIn = new TreeSet<>();

    EvasionCheck(Observations seen) {
        this.observations = seen;
    }

    void check(Step step) {
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation room = change.record();
            if (change.cause() == Cause.WENT_AWAY
                    && step.command() instanceof PresenceCommand.PassGate exit
                    && !exit.user().equals(room.user())
                    && exit.passage().time().isBefore(room.staySlot().start())
                    && room.staySlot().contains(step.time())) {
                wronglyCheckedIn.add(room.stayId());
            }
            if (change.cause() == Cause.STAYED_AWAY
                    && !wronglyCheckedIn.contains(room.stayId())
                    && hadNoGuests(room)
                    && isPenaltyDue(room, step)) {
                observations.report(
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
                                && !observations.groundTruth.hasVisitedSince(guest.user(), earliest)
                                && !observations.groundTruth.hasUnreportedPassage(guest.user()));
    }

    private boolean isPenaltyDue(Reservation room, Step step) {
        BookingRules settings =
                observations.settings(room.user(), room.seat(), room.slot().start());
        return settings.isEnabled(BookingRule.LATE_RETURN_COUNTS)
                && settings.has(BookingRule.NO_SHOWS_MAX)
                && !room.details().interrupted()
                && !room.details().noCheckIn()
                && room.details().problem().isEmpty()
                && observations.accountDetails(room.user()).penalties().stream()
                        .noneMatch(each -> each.noShows().contains(room.slot().start())
                                || each.activeSuspensionEnd(step.time()).isPresent());
    }
}
