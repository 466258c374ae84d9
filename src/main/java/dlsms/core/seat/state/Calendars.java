package dlsms.core.seat.state;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The opening hours that staff have set, for each place. Immutable: any thread. */
public final class Calendars {

    public static final Calendars NONE = new Calendars(PlaceTable.none());

    private final PlaceTable<OpeningHours> set;
    private final Map<Scope, Calendar> calendars = new TreeMap<>(); // of each place for which something is set
    private final Optional<Calendar> everywhere; // absent: it depends on the place

    private Calendars(PlaceTable<OpeningHours> set) {
        this.set = set;
        set.all().forEach(each -> calendars.put(each.scope(), calendar(set.nearestFirst(each.scope()))));
        this.everywhere = Optional.of(at(Scope.ALL))
                .filter(any -> calendars.keySet().stream().allMatch(Scope.ALL::equals));
    }

    private static Calendar calendar(List<OpeningHours> near) {
        return new Calendar(
                near.stream().flatMap(each -> each.zone().stream()).findFirst().orElse(ZoneOffsets.UTC),
                near.stream().map(OpeningHours::hours).toList());
    }

    public Calendars with(OpeningHours hours) {
        return new Calendars(set.with(hours));
    }

    Calendars without(int number) {
        return new Calendars(set.without(number));
    }

    /** By number. */
    public Collection<OpeningHours> all() {
        return set.all();
    }

    /** Empty: nothing is set for exactly this place. */
    public Optional<OpeningHours> get(Scope scope) {
        return set.get(scope);
    }

    /** What counts there, wherever it was set. */
    public Calendar at(Scope scope) {
        for (Scope place : calendars.isEmpty() ? List.<Scope>of() : scope.nearestFirst()) {
            Calendar nearest = calendars.get(place);
            if (nearest != null) {
                return nearest;
            }
        }
        return Calendar.ALWAYS;
    }

    /** What counts for a seat. */
    public Calendar at(Seat seat) {
        return everywhere.isPresent() ? everywhere.get() : at(Scope.of(seat));
    }

    public Optional<Integer> numberFor(Scope scope) {
        return set.numberFor(scope);
    }
}
