package dlsms.feature.settings;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.settings.HoursChange;
import dlsms.service.Inputs;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What staff have decided about the closed days and the smaller places that a change of special days reaches.
 *
 * @param keepsClosedDays whether the dates are a period, which keeps its closed days
 * @param keptByDate whether to keep a closed day, for those that staff have decided on
 * @param places the places within whose hours are not simply shortened
 */
public record HoursChoices(
        boolean keepsClosedDays, Map<LocalDate, Boolean> keptByDate, SortedMap<Scope, Choice> places) {

    static final HoursChoices NONE = new HoursChoices(false, Map.of(), Collections.emptySortedMap());

    public enum Choice {
        /** The place gets the same special days as the enclosing one. */
        FOLLOW,
        /** The place keeps the hours that it has on those days. */
        KEEP
    }

    /** Resolves the places, each of which must lie inside the changed one and have hours of its own. */
    HoursChoices resolve(LibraryState state, Scope changed) {
        List<Scope> within = state.calendars().placesWithin(changed);
        var resolved = new TreeMap<Scope, Choice>();
        for (Map.Entry<Scope, Choice> each : places.entrySet()) {
            Optional<Scope> place = state.places().find(each.getKey()).filter(within::contains);
            if (place.isEmpty()) {
                throw Inputs.badValue(
                        "inner_places", "each place must lie inside the changed one, and have hours of its own");
            }
            resolved.put(place.get(), each.getValue());
        }
        return new HoursChoices(keepsClosedDays, keptByDate, resolved);
    }

    /** @param requested its place must be resolved */
    List<ClosedDay> closedDays(Calendars calendars, SpecialDays requested) {
        return ClosedDay.of(calendars, requested).stream()
                .map(day -> day.withKept(keptByDate.getOrDefault(day.date(), keepsClosedDays && day.isKept())))
                .toList();
    }

    /**
     * Returns the command that makes the requested change with these choices.
     *
     * @param requested its places must be resolved, like those of the choices
     */
    LibraryCommand.SetOpeningHours applyTo(Calendars calendars, LibraryCommand.SetOpeningHours requested) {
        SpecialDays days = withoutKeptDays(calendars, requested.specialDays());
        List<SpecialDays> within = new ArrayList<>();
        places.forEach((place, choice) -> within.add(
                switch (choice) {
                    case FOLLOW -> days.at(place);
                    case KEEP -> {
                        var soFar = new HoursChange(calendars, requested.with(days, within));
                        yield unchanged(days.at(place), calendars, soFar.after());
                    }
                }));
        return requested
                .with(days, List.copyOf(within))
                .withFurther(requested.further().stream()
                        .map(part -> part.with(withoutKeptDays(calendars, part.specialDays()), List.of()))
                        .toList());
    }

    private SpecialDays withoutKeptDays(Calendars calendars, SpecialDays requested) {
        return requested.without(closedDays(calendars, requested).stream()
                .filter(ClosedDay::isKept)
                .map(ClosedDay::date)
                .toList());
    }

    /** Returns the special days that keep a place's hours on those of the dates on which they would change. */
    private static SpecialDays unchanged(SpecialDays days, Calendars before, Calendars after) {
        Calendar old = before.at(days.scope());
        var kept = new TreeMap<LocalDate, SpecialDay>();
        for (LocalDate date : days.dates()) {
            if (!old.openSpans(date).equals(after.at(days.scope()).openSpans(date))) {
                kept.put(date, old.specialDay(date).orElse(new SpecialDay(old.openSpans(date), "")));
            }
        }
        return new SpecialDays(days.scope(), kept, new TreeSet<>());
    }
}
