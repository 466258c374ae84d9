package dlsms.core.model;

import dlsms.core.hours.LocalDays;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.function.ObjLongConsumer;

/**
 * Computes the {@link Figure} amounts for one area's reservations. Both reports and the stored daily totals are
 * computed by this class, so a report stays the same when old reservations are replaced by totals.
 *
 * <p>A reservation is counted on one day. Its minutes are counted in the day and hour in which they fall.
 *
 * @param now the current time, up to which a seat can count as used
 */
public record ReservationFigures(LocalDays days, Instant now, DayTotals.Tally tally) {

    /**
     * The hypothetical check-in deadlines, in minutes. For each of them, reports show how much seat time it would have
     * freed and how many check-ins would have been too late.
     */
    public static final List<Integer> CHECK_IN_DEADLINE_MINUTES = List.of(5, 10, 15, 20, 30, 45, 60);

    private static final int SECONDS_PER_MINUTE = 60;
    private static final int SECONDS_PER_HOUR = 3_600;

    /** @param countedAt a moment of the day on which the reservation counts */
    public void add(Reservation stored, Instant countedAt) {
        Reservation reservation = stored.asCountedInReports();
        LocalDate day = days.day(countedAt);
        countStay(day, reservation, Figure.RESERVATIONS, 0);
        if (reservation.status() != Reservation.Status.CANCELLED) {
            tally.add(day, Figure.SEATS, reservation.seat().value(), 1);
        }
        // If the reservation was made after its start time, count it only from its creation. Until then, the seat may
        // have been reserved by another user who didn't show up.
        var slot = new Slot(reservation.usableFrom(), reservation.slot().end());
        switch (reservation.status()) {
            case CANCELLED -> countStay(day, reservation, Figure.CANCELLED, 0);
            case NO_SHOW -> addNoShow(day, reservation, slot);
            case CONFIRMED -> addTime(slot, Figure.RESERVED_MINUTES, Figure.RESERVED_CHANGES);
            case CHECKED_IN, COMPLETED -> addUsedReservation(day, reservation, slot);
        }
    }

    /** Adds 1 to the figure if this is the stay's last reservation, so that each stay is counted once. */
    private void countStay(LocalDate day, Reservation reservation, Figure figure, int key) {
        if (!reservation.isContinued()) {
            tally.add(day, figure, key, 1);
        }
    }

    private void addNoShow(LocalDate day, Reservation reservation, Slot slot) {
        Instant releaseTime = Policy.DEFAULT
                .seatReleaseTime(reservation.asConfirmed())
                .filter(due -> due.isBefore(slot.end()))
                .orElse(slot.end());
        var heldSlot = new Slot(slot.start(), releaseTime);
        long seconds = heldSlot.length().toSeconds();
        tally.add(day, Figure.NO_SHOWS, 0, 1);
        addIfPositive(day, Figure.NO_SHOW_SECONDS, 0, seconds);
        addIfPositive(day, Figure.NO_SHOW_BOOKED_SECONDS, 0, slot.length().toSeconds());
        for (int deadlineMinutes : CHECK_IN_DEADLINE_MINUTES) {
            addIfPositive(
                    day, Figure.FREED_SECONDS, deadlineMinutes, seconds - (long) deadlineMinutes * SECONDS_PER_MINUTE);
        }
        addTime(heldSlot, Figure.RESERVED_MINUTES, Figure.RESERVED_CHANGES);
    }

    private void addUsedReservation(LocalDate day, Reservation reservation, Slot slot) {
        countStay(day, reservation, Figure.USED, 0);
        reservation.details().proof().ifPresent(proof -> countStay(day, reservation, Figure.PROVEN, proof.ordinal()));
        // An early check-in counts only from the start, because the seat may be someone else's until then.
        Instant arrival = later(slot.start(), reservation.checkedIn().orElse(slot.start()));
        Duration delay = Duration.between(slot.start(), arrival);
        for (int deadlineMinutes : CHECK_IN_DEADLINE_MINUTES) {
            if (delay.compareTo(Duration.ofMinutes(deadlineMinutes)) > 0) {
                tally.add(day, Figure.LATE_CHECK_INS, deadlineMinutes, 1);
            }
        }
        addTime(slot, Figure.RESERVED_MINUTES, Figure.RESERVED_CHANGES);
        addTime(new Slot(arrival, earlier(slot.end(), now)), Figure.USED_MINUTES, Figure.USED_CHANGES);
    }

    /**
     * Adds a slot to two figures. {@code minutes} gets the slot's length. {@code changes} tracks how the number of
     * seats rises and falls during the day, so it gets +1 at the slot's start and -1 at its end. A slot that spans
     * midnight is split there, so that each day's changes sum to zero.
     */
    private void addTime(Slot slot, Figure minutes, Figure changes) {
        for (LocalDate day = days.day(slot.start()); days.startOfDay(day).isBefore(slot.end()); day = day.plusDays(1)) {
            Instant dayStart = days.startOfDay(day);
            Slot part = slot.intersection(new Slot(dayStart, days.startOfDay(day.plusDays(1))));
            int startMinute = (int) Duration.between(dayStart, part.start()).toMinutes();
            int endMinute = (int) Duration.between(dayStart, part.end()).toMinutes();
            if (startMinute < endMinute) {
                tally.add(day, changes, startMinute, 1);
                tally.add(day, changes, endMinute, -1);
            }
            forEachHour(
                    days,
                    part,
                    (local, length) -> addIfPositive(local.toLocalDate(), minutes, local.getHour(), length));
        }
    }

    /** Splits the slot at full hours of local time, and passes each part's local start and length in minutes. */
    public static void forEachHour(LocalDays days, Slot slot, ObjLongConsumer<LocalDateTime> consumer) {
        Instant from = slot.start();
        while (from.isBefore(slot.end())) {
            LocalDateTime local = days.toLocal(from);
            Instant nextHour = from.plusSeconds(
                            SECONDS_PER_HOUR - (long) SECONDS_PER_MINUTE * local.getMinute() - local.getSecond())
                    .minusNanos(local.getNano());
            Instant next = earlier(nextHour, slot.end());
            consumer.accept(local, Duration.between(from, next).toMinutes());
            from = next;
        }
    }

    private void addIfPositive(LocalDate day, Figure figure, int key, long amount) {
        if (amount > 0) {
            tally.add(day, figure, key, amount);
        }
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
