package dlsms.feature.reports;

import dlsms.core.hours.Calendar;
import dlsms.core.model.SeatAvailability;
import dlsms.core.model.state.BranchHistory.SeatPeriod;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Adds up when the seats of an area were available, and when they were lent. Not thread-safe.
 *
 * <p>Before the upgrade to release 2.0, closures were not recorded. That time counts as 1.2 counted it: closures for a
 * period are ignored, and a seat that was closed at the upgrade counts if it was reserved in the report's period.
 */
final class AreaAvailability {

    /** How far to skip ahead if a calendar finds no opening in the next few months. */
    private static final Duration CLOSED_SKIP = Duration.ofDays(30);

    /** A time within the opening hours in which some seats were either available or lent. */
    record OpenTime(Slot slot, int seatCount, boolean isLent) {}

    /** Groups the seats, of which hundreds have the same times. */
    private record SharedPeriod(Slot slot, Calendar hours, boolean isLent) {}

    private final Slot countedPeriod;
    private final Slot beforeUpgrade;
    private final Map<SharedPeriod, Integer> seatCountsByPeriod = new HashMap<>();
    private final SortedMap<Instant, Integer> seatCountChanges = new TreeMap<>();
    private int lentSeatCount;

    /** @param countedPeriod the part of the report's period in which {@link #seatCount} counts */
    AreaAvailability(Slot countedPeriod, Instant recordedSince) {
        this.countedPeriod = countedPeriod;
        this.beforeUpgrade = new Slot(Instant.MIN, recordedSince);
    }

    /** @param periods the times in which one seat was in this area */
    void addSeat(List<SeatPeriod> periods, boolean wasReservedBeforeUpgrade) {
        List<Slot> countedParts = new ArrayList<>();
        boolean wasLent = false;
        boolean wasAvailable = false;
        for (SeatPeriod period : periods) {
            List<Slot> lentParts = period.slot().intersections(period.seat().lent());
            lentParts.forEach(part -> add(part, period.hours(), true));
            wasLent |= !lentParts.isEmpty();
            for (Slot part : unclosedParts(period, wasReservedBeforeUpgrade)) {
                List<Slot> availableParts = part.withoutAll(lentParts);
                availableParts.forEach(available -> add(available, period.hours(), false));
                if (!period.seat().isClosed()) {
                    countedParts.add(part.truncatedToMinutes());
                    wasAvailable |= availableParts.stream()
                            .map(Slot::truncatedToMinutes)
                            .anyMatch(each -> each.length().isPositive() && each.overlaps(countedPeriod));
                }
            }
        }
        lentSeatCount += wasLent ? 1 : 0;
        if (wasAvailable) {
            for (Slot part : countedPeriod.intersections(countedParts)) {
                seatCountChanges.merge(part.start(), 1, Integer::sum);
                seatCountChanges.merge(part.end(), -1, Integer::sum);
            }
        }
    }

    private List<Slot> unclosedParts(SeatPeriod period, boolean wasReservedBeforeUpgrade) {
        SeatAvailability seat = period.seat();
        if (seat.isClosed()) {
            return wasReservedBeforeUpgrade ? beforeUpgrade.intersections(List.of(period.slot())) : List.of();
        }
        return period.slot()
                .withoutAll(seat.closures().stream()
                        .flatMap(closure -> closure.without(beforeUpgrade))
                        .toList());
    }

    // A change counts from the start of its minute, so that the parts of an hour add up to 60 minutes.
    private void add(Slot slot, Calendar hours, boolean isLent) {
        seatCountsByPeriod.merge(new SharedPeriod(slot.truncatedToMinutes(), hours, isLent), 1, Integer::sum);
    }

    List<OpenTime> openTimes() {
        List<OpenTime> times = new ArrayList<>();
        seatCountsByPeriod.forEach((period, seatCount) -> {
            Instant from = period.slot().start();
            while (from.isBefore(period.slot().end())) {
                Instant closesAt = period.hours().openUntil(from, period.slot().end());
                times.add(new OpenTime(new Slot(from, closesAt), seatCount, period.isLent()));
                from = closesAt.isBefore(period.slot().end())
                        ? period.hours().nextOpening(closesAt).orElse(closesAt.plus(CLOSED_SKIP))
                        : closesAt;
            }
        });
        return times;
    }

    /** Returns the most seats that the area had at one time, without closed ones and those that were always lent. */
    int seatCount() {
        int count = 0;
        int countMax = 0;
        for (int change : seatCountChanges.values()) {
            count += change;
            countMax = Math.max(countMax, count);
        }
        return countMax;
    }

    /** Returns the number of seats that were lent at some time. */
    int lentSeatCount() {
        return lentSeatCount;
    }
}
