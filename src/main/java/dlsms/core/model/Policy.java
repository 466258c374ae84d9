package dlsms.core.model;

import dlsms.core.hours.Calendar;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The fixed limits that the rules use. They must be identical on all nodes.
 *
 * @param reservationMax the maximum length of a reservation. Completed reservations stay in memory for at least this
 *     long, because a new reservation could still overlap them
 * @param aheadMax how far in advance a reservation may start
 * @param noShowGrace the default time to check in, after which a reservation is released
 * @param liveReservationsMax the maximum number of reservations in memory, about 200 bytes each
 * @param waitlistEntriesMax the maximum number of waitlist entries of all users together
 * @param waitlistEntriesPerUserMax the maximum number of waitlist entries per user. At the limit, a new entry replaces
 *     the oldest entry for which the user has already been notified
 * @param duePerTickMax how many reservations one {@code LibraryCommand.Tick} releases or completes, and how many a
 *     seat change, loan or erasure may affect
 * @param forgottenPerEntryMax how many completed reservations one log entry evicts from memory
 * @param droppedPerEntryMax how many reservation numbers one {@code LibraryCommand.DropHistory} examines
 * @param retentionDaysMax the longest retention period other than "forever"
 */
public record Policy(
        Duration reservationMax,
        Duration aheadMax,
        Duration noShowGrace,
        int usersMax,
        int seatsMax,
        int liveReservationsMax,
        int waitlistEntriesMax,
        int waitlistEntriesPerUserMax,
        int duePerTickMax,
        int forgottenPerEntryMax,
        int droppedPerEntryMax,
        int retentionDaysMax) {

    public static final Policy DEFAULT = new Policy(
            Duration.ofHours(24),
            Duration.ofDays(366),
            Duration.ofMinutes(15),
            100_000,
            20_000,
            500_000,
            100_000,
            100,
            500,
            500,
            500,
            36_500);

    /** Returns the refusal if the slot cannot be reserved on any seat, or empty if the slot is valid. */
    public Optional<Outcome.Rejected> checkSlot(Slot slot, Instant now) {
        return checkSlot(slot, Calendar.ALWAYS_OPEN, now);
    }

    /** Returns the refusal if the slot cannot be reserved on any seat, measuring its length in the calendar's zone. */
    public Optional<Outcome.Rejected> checkSlot(Slot slot, Calendar calendar, Instant now) {
        if (!slot.end().isAfter(slot.start())) {
            return Optional.of(Refusal.END_NOT_AFTER_START.rejected());
        }
        Optional<Outcome.Rejected> tooLong = checkLength(slot, calendar, now);
        if (tooLong.isPresent()) {
            return tooLong;
        }
        if (!slot.end().isAfter(now)) {
            return Optional.of(Refusal.ALREADY_OVER.rejected());
        }
        if (slot.start().isAfter(now.plus(aheadMax))) {
            return Optional.of(Refusal.TOO_FAR_AHEAD
                    .rejected(aheadMax.toDays())
                    .retryableFrom(slot.start().minus(aheadMax)));
        }
        return Optional.empty();
    }

    /**
     * Refuses a slot that is longer than {@code reservationMax}.
     *
     * <p>There is one exception, which allows a whole-day reservation on the 25-hour day when daylight saving time
     * ends: a slot is accepted if its wall-clock length is within the limit.
     *
     * <p>The exception doesn't apply to a slot that began more than {@code reservationMax} ago. Such a slot can't be
     * checked for overlaps, because completed reservations of that age are no longer in memory.
     */
    public Optional<Outcome.Rejected> checkLength(Slot slot, Calendar calendar, Instant now) {
        boolean tooLong = slot.length().compareTo(reservationMax) > 0
                && (slot.start().isBefore(now.minus(reservationMax))
                        || calendar.wallClockDuration(slot.start(), slot.end()).compareTo(reservationMax) > 0);
        return tooLong ? Optional.of(Refusal.TOO_LONG.rejected(reservationMax.toHours())) : Optional.empty();
    }

    /** Returns the reservation's next deadline, or empty if it has none. */
    public Optional<Instant> nextDeadline(Reservation reservation) {
        Optional<Instant> releaseTime = seatReleaseTime(reservation);
        return reservation.isPending()
                ? reservation
                        .party()
                        .deadline()
                        .filter(releaseTime.orElseThrow()::isAfter)
                        .or(() -> releaseTime)
                : releaseTime;
    }

    /** Caps a pending room's deadline for guests or approval at the time when the room is released anyway. */
    public Instant partyDeadline(Reservation room, Instant deadline) {
        Instant latest = room.heldForApprovalUntil().isPresent()
                ? room.slot().end()
                : seatReleaseTime(room).orElseThrow();
        return deadline.isBefore(latest) ? deadline : latest;
    }

    /** Returns when the reservation becomes a no-show or is completed, or empty if it has already ended. */
    public Optional<Instant> seatReleaseTime(Reservation reservation) {
        return switch (reservation.status()) {
            case CONFIRMED ->
                reservation
                        .checkInDeadline()
                        .or(() -> Optional.of(reservation.slot().start().plus(noShowGrace)));
            case CHECKED_IN ->
                Stream.concat(Stream.of(reservation.slot().end()), reservation.checkInDeadline().stream())
                        .min(Instant::compareTo);
            case COMPLETED, CANCELLED, NO_SHOW -> Optional.empty();
        };
    }

    /** Returns when an open reservation's place opens again, if it is closed during a part of the check-in window. */
    public Optional<Instant> reopeningForCheckIn(Reservation reservation, Calendar calendar) {
        Instant end = reservation.slot().end();
        Instant until = seatReleaseTime(reservation).filter(end::isAfter).orElse(end);
        Instant closesAt = calendar.openUntil(reservation.usableFrom(), until);
        return closesAt.isBefore(until)
                ? Optional.of(calendar.nextOpening(closesAt).orElse(end))
                : Optional.empty();
    }

    /** Returns whether the reservation's check-in deadline has passed without a check-in. */
    public boolean isCheckInOverdue(Reservation reservation, Instant now) {
        return reservation.status() == Reservation.Status.CONFIRMED
                && seatReleaseTime(reservation).stream().noneMatch(now::isBefore);
    }
}
