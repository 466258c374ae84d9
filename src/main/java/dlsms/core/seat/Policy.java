package dlsms.core.seat;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The numbers in the rules: part of what all nodes must agree on, so the same on each of them.
 *
 * @param reservationMax longest slot; also how long a completed reservation can still be overlapped by a new one
 * @param aheadMax from now to the latest start
 * @param noShowGrace from start until a reservation that nobody checked in is released
 * @param liveReservationsMax those that the state keeps in memory, about 200 bytes each
 * @param waitlistEntriesMax of all users together
 * @param waitlistEntriesPerUserMax the oldest notified one makes room for a new one
 * @param duePerTickMax reservations that one {@code SeatCommand.Tick} releases or completes
 * @param forgottenPerEntryMax completed reservations that leave memory with one entry
 * @param droppedPerEntryMax numbers of reservations that one {@code SeatCommand.DropHistory} looks at
 * @param retentionDaysMax longest that history is kept, but for ever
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

    /** Why nobody can reserve that slot, whichever the seat. Absent: somebody can. */
    public Optional<Outcome.Rejected> refuses(Slot slot, Instant now) {
        return refuses(slot, Calendar.ALWAYS, now);
    }

    /** The same where that is the calendar. */
    public Optional<Outcome.Rejected> refuses(Slot slot, Calendar calendar, Instant now) {
        if (!slot.end().isAfter(slot.start())) {
            return Optional.of(Refusal.END_NOT_AFTER_START.rejected());
        }
        Optional<Outcome.Rejected> tooLong = refusesLength(slot, calendar, now);
        if (tooLong.isPresent()) {
            return tooLong;
        }
        if (!slot.end().isAfter(now)) {
            return Optional.of(Refusal.ALREADY_OVER.rejected());
        }
        if (slot.start().isAfter(now.plus(aheadMax))) {
            return Optional.of(Refusal.TOO_FAR_AHEAD
                    .rejected(aheadMax.toDays())
                    .from(slot.start().minus(aheadMax)));
        }
        return Optional.empty();
    }

    /**
     * Where it is too long. By the clock on the wall, if that is shorter: who may have a whole day may have it on the
     * one that has 25 hours, too. Not where it began long ago, for what was completed then is forgotten.
     */
    public Optional<Outcome.Rejected> refusesLength(Slot slot, Calendar calendar, Instant now) {
        boolean tooLong = slot.length().compareTo(reservationMax) > 0
                && (slot.start().isBefore(now.minus(reservationMax))
                        || calendar.onTheWall(slot.start(), slot.end()).compareTo(reservationMax) > 0);
        return tooLong ? Optional.of(Refusal.TOO_LONG.rejected(reservationMax.toHours())) : Optional.empty();
    }

    /** When time alone changes the reservation. Absent: never. */
    public Optional<Instant> dueAt(Reservation reservation) {
        Optional<Instant> released = releasedAt(reservation);
        return reservation.isPending()
                ? reservation
                        .party()
                        .deadline()
                        .filter(released.orElseThrow()::isAfter)
                        .or(() -> released)
                : released;
    }

    /** When the reservation becomes a no-show or is completed. Absent: never. */
    public Optional<Instant> releasedAt(Reservation reservation) {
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

    /** Whether nobody comes for it in time any more. */
    public boolean isLost(Reservation reservation, Instant now) {
        return reservation.status() == Reservation.Status.CONFIRMED
                && releasedAt(reservation).stream().noneMatch(now::isBefore);
    }
}
