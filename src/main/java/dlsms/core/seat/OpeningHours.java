package dlsms.core.seat;

import dlsms.core.hours.Hours;
import dlsms.core.hours.ZoneOffsets;
import java.util.Optional;

/** When a place is open, and in which time zone it lies. @param zone absent: as in the wider place */
public record OpeningHours(int number, Scope scope, Optional<ZoneOffsets> zone, Hours hours) implements PlaceRecord {}
