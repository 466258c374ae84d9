package dlsms.core.rules.context;

import dlsms.core.hours.Calendar;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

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

    /**
     * Returns the last opening day that the slot covers. The slot can be reserved only once that day is open for
     * reservations.
     */
    public static LocalDate lastOpeningDay(Calendar calendar, Slot slot) {
        return calendar.openingDay(slot.end().minusNanos(1_000));
    }
}
