package dlsms.core.hours;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The days of a place whose time zone may have been changed. Each moment has the local time of the zone that applied
 * then, but the date never goes back: after a change to a zone in which it is still yesterday, those hours belong to
 * today. Immutable.
 */
public final class LocalDays {

    /** @param firstDay the date that the earlier zones had reached */
    private record ZonePeriod(Instant from, Instant until, ZoneOffsets zone, LocalDate firstDay) {}

    private final List<ZonePeriod> periods = new ArrayList<>();

    /** @param zonesByEnd each zone, keyed by the end of its period; the last key is {@link Instant#MAX} */
    public LocalDays(SortedMap<Instant, ZoneOffsets> zonesByEnd) {
        zonesByEnd.forEach(this::append);
    }

    /** Returns the days of a place that has always had this zone. */
    public static LocalDays of(ZoneOffsets zone) {
        var zonesByEnd = new TreeMap<Instant, ZoneOffsets>();
        zonesByEnd.put(Instant.MAX, zone);
        return new LocalDays(zonesByEnd);
    }

    private void append(Instant until, ZoneOffsets zone) {
        if (periods.isEmpty()) {
            periods.add(new ZonePeriod(Instant.MIN, until, zone, LocalDate.MIN));
        } else if (periods.getLast().zone().equals(zone)) {
            ZonePeriod last = periods.removeLast();
            periods.add(new ZonePeriod(last.from(), until, zone, last.firstDay()));
        } else {
            Instant from = periods.getLast().until();
            periods.add(new ZonePeriod(from, until, zone, day(from.minusNanos(1))));
        }
    }

    public LocalDate day(Instant moment) {
        return toLocal(moment).toLocalDate();
    }

    public LocalDateTime toLocal(Instant moment) {
        for (ZonePeriod period : periods) {
            if (moment.isBefore(period.until())) {
                LocalDateTime local = period.zone().toLocal(moment);
                return local.toLocalDate().isBefore(period.firstDay()) ? local.with(period.firstDay()) : local;
            }
        }
        throw new IllegalArgumentException("no time zone applies at " + moment);
    }

    /** Returns the first moment of the day. */
    public Instant startOfDay(LocalDate day) {
        for (ZonePeriod period : periods) {
            Instant start = Collections.max(List.of(period.from(), period.zone().toInstant(day, 0)));
            if (start.isBefore(period.until())) {
                return start;
            }
        }
        throw new IllegalArgumentException("no time zone applies on " + day);
    }
}
