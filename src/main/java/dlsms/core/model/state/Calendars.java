package dlsms.core.model.state;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.Hours;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The opening hours of all scopes. Immutable and thread-safe. */
public final class Calendars {

    public static final Calendars NONE = new Calendars(PlaceTable.empty());

    private final PlaceTable<OpeningHours> table;
    private final Map<Scope, Calendar> calendars = new TreeMap<>(); // only scopes with their own settings
    private final Optional<Calendar> sharedCalendar; // present if all scopes share one calendar

    private Calendars(PlaceTable<OpeningHours> table) {
        this.table = table;
        table.all().forEach(each -> calendars.put(each.scope(), buildCalendar(table.applicableRecords(each.scope()))));
        this.sharedCalendar =
                calendars.keySet().stream().allMatch(Scope.ALL::equals) ? Optional.of(at(Scope.ALL)) : Optional.empty();
    }

    private static Calendar buildCalendar(List<OpeningHours> narrowestFirst) {
        return new Calendar(
                narrowestFirst.stream()
                        .flatMap(each -> each.zone().stream())
                        .findFirst()
                        .orElse(ZoneOffsets.UTC),
                narrowestFirst.stream().map(OpeningHours::hours).toList());
    }

    public Calendars with(OpeningHours hours) {
        return new Calendars(table.with(hours));
    }

    public Calendars without(int number) {
        return new Calendars(table.without(number));
    }

    /** Returns all opening hours, ordered by record number. */
    public Collection<OpeningHours> all() {
        return table.all();
    }

    /** Returns the opening hours set for exactly this scope, ignoring inherited ones. */
    public Optional<OpeningHours> get(Scope scope) {
        return table.get(scope);
    }

    /** Returns the effective calendar of the scope, including inherited settings. */
    public Calendar at(Scope scope) {
        for (Scope place : calendars.isEmpty() ? List.<Scope>of() : scope.selfAndEnclosingScopes()) {
            Calendar nearest = calendars.get(place);
            if (nearest != null) {
                return nearest;
            }
        }
        return Calendar.ALWAYS_OPEN;
    }

    /** Returns whether the scope has or inherits a time zone. Otherwise its calendar uses UTC. */
    public boolean hasZone(Scope scope) {
        return table.applicableRecords(scope).stream()
                .anyMatch(each -> each.zone().isPresent());
    }

    /** Returns a copy in which the scope has another time zone, or inherits it. */
    public Calendars withZone(Scope scope, Optional<ZoneOffsets> zone) {
        Hours hours = get(scope).map(OpeningHours::hours).orElse(Hours.NONE);
        return recordNumberFor(scope)
                .map(number -> with(new OpeningHours(number, scope, zone, hours)))
                .orElse(this);
    }

    /** Returns the effective calendar of the seat. */
    public Calendar at(Seat seat) {
        return sharedCalendar.isPresent() ? sharedCalendar.get() : at(Scope.of(seat));
    }

    public Optional<Integer> recordNumberFor(Scope scope) {
        return table.numberFor(scope);
    }
}
