package dlsms.core.model;

import dlsms.core.hours.Hours;
import dlsms.core.hours.ZoneOffsets;
import java.util.Optional;

/**
 * The opening hours and the time zone of the library, a branch or an area.
 *
 * @param zone the time zone, or empty to inherit it from the enclosing scope
 */
public record OpeningHours(int number, Scope scope, Optional<ZoneOffsets> zone, Hours hours) implements PlaceRecord {}
