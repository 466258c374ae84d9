package dlsms.term.judge;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.Guest;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks one part of {@link Promise#LIMITS_HOLD}: guests who never came don't spare their host a penalty. The host gets
 * the benefit of the doubt if the stay changed while a gate had not yet reported a guest's passage.
 */
final class EvasionCheck {

    private final Observations observations;
    private final Set<ReservationId> doubtfulStays = new TreeSet<>();

    EvasionCheck(Observations seen) {
        this.observations = seen;
    }

    void check(Step step) {
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation room = change.record();
            if ((room.checkedIn().isPresent() || room.slot().contains(step.time()))
                    && room.party().guests().stream()
                            .anyMatch(guest -> observations.groundTruth.hasUnreportedPassage(guest.user()))) {
                doubtfulStays.add(room.stayId());
            }
            if (change.cause() == Cause.STAYED_AWAY
                    && hadNoGuests(room)
                    && isPenaltyDue(room, step)
                    && !observations.excuses(Exemption.GUEST_MAY_HAVE_COME, doubtfulStays.contains(room.stayId()))
                    && !observations.excuses(
                            Exemption.LEAVING_IS_FREE,
                            room.details().interrupted()
                                    || room.details().noCheckIn()
                                    || room.details().problem().isPresent()
                                    || observations.seat(room.seat()).hasOpenReport(room.slot())
                                    || observations.wereScreensOffline(room.seat(), room.slot()))) {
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
                                && !observations.groundTruth.hasVisitedSince(guest.user(), earliest));
    }

    private boolean isPenaltyDue(Reservation room, Step step) {
        BookingRules settings =
                observations.settings(room.user(), room.seat(), room.slot().start());
        return settings.isEnabled(BookingRule.LATE_RETURN_COUNTS)
                && settings.has(BookingRule.NO_SHOWS_MAX)
                && observations.accountDetails(room.user()).penalties().stream()
                        .noneMatch(each -> each.noShows().contains(room.slot().start())
                                || each.activeSuspensionEnd(step.time()).isPresent());
    }
}
