package dlsms.core.model.state;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A seat that staff should clear, because it was reported empty and its holder didn't return.
 *
 * @param reservations the reservations that ended without an answer to the report, ordered by start
 * @param releaseTime when the seat was released. Empty if the reservation reached its end first
 * @param takenSince when the person who has the seat now checked in
 * @param nextStart the start of the seat's next reservation, if one starts within a day
 */
public record AbandonedSeat(
        Seat seat,
        List<Reservation> reservations,
        Optional<Instant> releaseTime,
        Optional<Instant> takenSince,
        Optional<Instant> nextStart) {

    /** How long a seat is listed. This is shorter than the time for which completed reservations stay in memory. */
    private static final Duration LISTING_PERIOD = Duration.ofDays(1);

    /** Returns empty if there is nothing to clear. */
    public static Optional<AbandonedSeat> of(SeatSchedule schedule, Instant now) {
        List<Reservation> all =
                schedule.reservationsDuring(new Slot(now.minus(LISTING_PERIOD), now.plus(LISTING_PERIOD)));
        List<Reservation> abandoned = all.stream()
                .filter(each -> endedUnanswered(each) && !hasHolderStayedOn(each, all, now))
                .toList();
        if (abandoned.isEmpty()) {
            return Optional.empty();
        }
        Optional<Instant> releaseTime = Optional.of(abandoned.getLast())
                .filter(AbandonedSeat::wasReleased)
                .map(last -> last.slot().end());
        Optional<Instant> nextStart = all.stream()
                .map(each -> each.slot().start())
                .filter(now::isBefore)
                .findFirst();
        Optional<Instant> takenSince = all.stream()
                .filter(each -> each.status() == Reservation.Status.CHECKED_IN)
                .flatMap(each -> each.checkedIn().stream())
                .findFirst();
        return Optional.of(new AbandonedSeat(schedule.seat(), abandoned, releaseTime, takenSince, nextStart));
    }

    /** Returns the time of the latest report. */
    public Instant reportTime() {
        return reservations.getLast().details().emptyReport().orElseThrow().time();
    }

    /** A check-out is an answer too. */
    private static boolean endedUnanswered(Reservation reservation) {
        ReservationDetails details = reservation.details();
        return reservation.status() == Reservation.Status.COMPLETED
                && details.emptyReport()
                        .filter(report -> report.isOpen() && !report.isSeatCleared())
                        .isPresent()
                && details.stay().relinquishedAt().isEmpty()
                && !reservation.isContinued();
    }

    /** Returns whether the holder has had the seat again since, without losing it. */
    private static boolean hasHolderStayedOn(Reservation ended, List<Reservation> all, Instant now) {
        return all.stream()
                .anyMatch(later -> later.user().equals(ended.user())
                        && !later.slot().start().isBefore(ended.slot().end())
                        && !later.slot().start().isAfter(now)
                        && !wasReleased(later));
    }

    private static boolean wasReleased(Reservation reservation) {
        return reservation.details().stay().releasedUntil().isPresent();
    }
}
