package dlsms.core.model.state;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.Hours;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The opening hours of all scopes. Immutable and thread-safe. */
public final class Calendars {

    public static final Calendars NONE = new Calendars(PlaceTable.empty(), true);

    private final PlaceTable<OpeningHours> table;
    private final boolean shortensPlacesWithin;
    private final Map<Scope, Calendar> calendars = new TreeMap<>(); // only scopes with their own settings
    private final Optional<Calendar> sharedCalendar; // present if all scopes share one calendar

    private Calendars(PlaceTable<OpeningHours> table, boolean shortensPlacesWithin) {
        this.table = table;
        this.shortensPlacesWithin = shortensPlacesWithin;
        table.all().forEach(each -> calendars.put(each.scope(), buildCalendar(table.applicableRecords(each.scope()))));
        this.sharedCalendar =
                calendars.keySet().stream().allMatch(Scope.ALL::equals) ? Optional.of(at(Scope.ALL)) : Optional.empty();
    }

    /** Returns the calendar of a place with these settings: its own, followed by those of the enclosing places. */
    Calendar buildCalendar(List<OpeningHours> narrowestFirst) {
        return new Calendar(
                narrowestFirst.stream()
                        .flatMap(each -> each.zone().stream())
                        .findFirst()
                        .orElse(ZoneOffsets.UTC),
                narrowestFirst.stream().map(OpeningHours::hours).toList(),
                !shortensPlacesWithin);
    }

    /** Returns false at level 6, where a special day replaces the weeks of the places within, but not their days. */
    public boolean shortensPlacesWithin() {
        return shortensPlacesWithin;
    }

    /** Returns a copy that combines the hours of nested places by the rule of that level. */
    public Calendars atLevel(Level level) {
        return new Calendars(table, level.has(Behaviour.NESTED_HOURS));
    }

    public Calendars with(OpeningHours hours) {
        return new Calendars(table.with(hours), shortensPlacesWithin);
    }

    public Calendars without(int number) {
        return new Calendars(table.without(number), shortensPlacesWithin);
    }

    /** Returns all opening hours, ordered by record number. */
    public Collection<OpeningHours> all() {
        return table.all();
    }

    /** Returns the opening hours set for exactly this scope, ignoring inherited ones. */
    public Optional<OpeningHours> get(Scope scope) {
        return table.get(scope);
    }

    /** Returns the hours that are set for exactly this scope, ignoring inherited ones. */
    public Hours ownHours(Scope scope) {
        return get(scope).map(OpeningHours::hours).orElse(Hours.NONE);
    }

    /** Returns the hours of the narrowest place around this one that has special hours on the day. */
    public Optional<Hours> enclosingWithSpecialDay(Scope scope, LocalDate day) {
        return scope.selfAndEnclosingScopes().stream()
                .skip(1)
                .map(this::ownHours)
                .filter(hours -> hours.specialDay(day).isPresent())
                .findFirst();
    }

    /** Returns the places inside the scope that have settings of their own, each branch before its areas. */
    public List<Scope> placesWithin(Scope scope) {
        return calendars.keySet().stream().filter(scope::strictlyEncloses).toList();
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

    /**
     * Returns the time zone of the dates that concern an account rather than a place: that of all branches, or else
     * that of the oldest settings that have one.
     */
    public ZoneOffsets accountZone() {
        return get(Scope.ALL)
                .flatMap(OpeningHours::zone)
                .or(() -> all().stream().flatMap(each -> each.zone().stream()).findFirst())
                .orElse(ZoneOffsets.UTC);
    }

    /** Returns whether the scope has or inherits a time zone. Otherwise its calendar uses UTC. */
    public boolean hasZone(Scope scope) {
        return table.applicableRecords(scope).stream()
                .anyMatch(each -> each.zone().isPresent());
    }

    /** Returns a copy in which the scope has another time zone, or inherits it. */
    public Calendars withZone(Scope scope, Optional<ZoneOffsets> zone) {
        return recordNumberFor(scope)
                .map(number -> with(new OpeningHours(number, scope, zone, ownHours(scope))))
                .orElse(this);
    }

    /** Returns a copy in which the scope has no special hours of its own on these dates. */
    public Calendars withoutSpecialDays(Scope scope, Set<LocalDate> dates) {
        if (dates.isEmpty()) {
            return this;
        }
        return get(scope)
                .map(own -> with(own.withHours(own.hours().withSpecialDays(new TreeMap<>(), dates))))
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
