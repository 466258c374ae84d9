package dlsms.core.model;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.value.Slot;
import java.time.LocalDateTime;

/** A period in local time. It may begin or end at a time that a daylight saving change skips. */
public record LocalPeriod(LocalDateTime start, LocalDateTime end) {

    public static LocalPeriod of(Slot slot, ZoneOffsets zone) {
        return new LocalPeriod(zone.toLocal(slot.start()), zone.toLocal(slot.end()));
    }

    public Slot toSlot(ZoneOffsets zone) {
        return new Slot(zone.toInstant(start), zone.toInstant(end));
    }

    public LocalPeriod plusDays(long days) {
        return new LocalPeriod(start.plusDays(days), end.plusDays(days));
    }
}
