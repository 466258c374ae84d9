package dlsms.core.rules.context;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.OpenSpan;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Relates a slot to the opening hours and opening days of its place. */
public final class OpeningPeriods {

    private OpeningPeriods() {}

    /** Returns the parts of the slot that lie within opening hours, in order. */
    public static List<Slot> openParts(Calendar hours, Slot slot) {
        List<Slot> parts = new ArrayList<>();
        Instant from = slot.start();
        while (from.isBefore(slot.end())) {
            Instant until = hours.openUntil(from, slot.end());
            if (until.isAfter(from)) {
                parts.add(new Slot(from, until));
            }
            from = until.isBefore(slot.end()) ? hours.nextOpening(until).orElse(slot.end()) : slot.end();
        }
        return parts;
    }

    /** Returns the first day whose hours the slot doesn't fit, or empty if the place is open throughout. */
    public static Optional<LocalDate> firstMisfitDay(Calendar calendar, Slot slot) {
        Instant closesAt = calendar.openUntil(slot.start(), slot.end());
        if (!closesAt.isBefore(slot.end())) {
            return Optional.empty();
        }
        LocalDate lastOpenDay = calendar.openingDay(closesAt.minusNanos(1_000));
        boolean outlastsHours = closesAt.isAfter(slot.start())
                && !calendar.openSpans(lastOpenDay).equals(List.of(OpenSpan.WHOLE_DAY));
        return Optional.of(outlastsHours ? lastOpenDay : calendar.day(closesAt));
    }

    /**
     * Returns the last opening day that the slot covers. The slot can be reserved only once that day is open for
     * reservations.
     */
    public static LocalDate lastOpeningDay(Calendar calendar, Slot slot) {
        return calendar.openingDay(slot.end().minusNanos(1_000));
    }
}
