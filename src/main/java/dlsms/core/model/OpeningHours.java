package dlsms.core.model;

import dlsms.core.hours.Hours;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The opening hours and the time zone of the library, a branch or an area.
 *
 * @param zone the time zone, or empty to inherit it from the enclosing scope
 */
public record OpeningHours(int number, Scope scope, Optional<ZoneOffsets> zone, Hours hours) implements PlaceRecord {

    public OpeningHours withHours(Hours newHours) {
        return new OpeningHours(number, scope, zone, newHours);
    }

    /** Returns whether the place inherits everything, so that the record can be removed. */
    public boolean isEmpty() {
        return zone.isEmpty() && hours.isEmpty();
    }

    /** Returns a copy without the special days that can't affect any time before {@code moment}, in any time zone. */
    public OpeningHours withoutSpecialDaysAfter(Instant moment) {
        // A day's hours past midnight can depend on the next day.
        LocalDate lastDay = LocalDate.ofInstant(moment, ZoneOffset.MAX).plusDays(1);
        return withHours(new Hours(hours.week(), hours.special().headMap(lastDay.plusDays(1))));
    }

    /**
     * Returns the period in which the old and new opening hours may differ, or an empty slot if they are the same. If
     * only special days differ, the period begins a day before the first of them and ends two days after the last.
     * Otherwise it is all time from now on.
     */
    public static Slot affectedPeriod(Optional<OpeningHours> before, Optional<OpeningHours> after, Instant now) {
        Hours old = before.map(OpeningHours::hours).orElse(Hours.NONE);
        Hours next = after.map(OpeningHours::hours).orElse(Hours.NONE);
        if (!old.week().equals(next.week())
                || !before.flatMap(OpeningHours::zone).equals(after.flatMap(OpeningHours::zone))) {
            return new Slot(now, Instant.MAX);
        }
        var days = new TreeSet<>(old.special().keySet());
        days.addAll(next.special().keySet());
        days.removeIf(
                day -> Objects.equals(old.special().get(day), next.special().get(day)));
        return days.isEmpty()
                ? new Slot(now, now)
                : new Slot(
                        days.first().minusDays(1).atStartOfDay().toInstant(ZoneOffset.UTC),
                        days.last().plusDays(3).atStartOfDay().toInstant(ZoneOffset.UTC));
    }
}
