package dlsms.feature.imports.hours;

import dlsms.core.hours.SpecialDay;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.settings.HoursChange;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.settings.ClosedDay;
import dlsms.feature.settings.InnerPlace;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * How the hours of one place in a table fit in with the stored hours and with the table's other places.
 *
 * @param keptClosed the closed days that the place's periods leave unchanged
 * @param within the table's days of the places within, which the place's special days must not shorten
 * @param alsoChanged the names of the places within whose own hours change although the table doesn't list them
 */
record PlacePlan(PlaceHours place, List<LocalDate> keptClosed, List<SpecialDays> within, List<String> alsoChanged) {

    /** Returns a plan for each place, in the same order. */
    static List<PlacePlan> of(ImportJob job, List<PlaceHours> places) {
        var known = new TreeMap<Scope, PlaceHours>();
        places.forEach(
                place -> job.read(state -> state.places().find(place.scope()).filter(state::hasPlace))
                        .ifPresent(scope -> known.put(scope, place)));
        Map<Integer, PlacePlan> plansByRow = plansByRow(job, known);
        return places.stream()
                .map(place ->
                        plansByRow.getOrDefault(place.row(), new PlacePlan(place, List.of(), List.of(), List.of())))
                .toList();
    }

    private static Map<Integer, PlacePlan> plansByRow(ImportJob job, SortedMap<Scope, PlaceHours> places) {
        Calendars stored = job.read(LibraryState::calendars);
        Calendars imported = stored;
        var keptClosed = new TreeMap<Scope, List<LocalDate>>();
        var daysByPlace = new TreeMap<Scope, SpecialDays>();
        for (Scope scope : places.keySet()) { // each place comes before those within
            LibraryCommand.SetOpeningHours command = places.get(scope).command(stored.get(scope), false);
            SpecialDays requested = command.specialDays().at(scope);
            keptClosed.put(scope, keptClosed(imported, places.get(scope), requested));
            daysByPlace.put(scope, requested.without(keptClosed.get(scope)));
            imported = new HoursChange(imported, command.with(daysByPlace.get(scope), List.of())).after();
        }
        var plans = new TreeMap<Integer, PlacePlan>();
        for (SpecialDays days : daysByPlace.values()) {
            PlaceHours place = places.get(days.scope());
            List<String> alsoChanged = InnerPlace.of(days, stored, imported).stream()
                    .filter(inner -> !inner.isUnchanged() && !places.containsKey(inner.scope()))
                    .map(inner -> job.places().name(inner.scope()))
                    .toList();
            List<SpecialDays> within = stored.shortensPlacesWithin() ? openDaysWithin(days, daysByPlace) : List.of();
            plans.put(place.row(), new PlacePlan(place, keptClosed.get(days.scope()), within, alsoChanged));
        }
        return plans;
    }

    /** A row for a period keeps holidays and short days. It does open the weekdays that are usually closed. */
    private static List<LocalDate> keptClosed(Calendars calendars, PlaceHours place, SpecialDays requested) {
        var periodsByRow = new TreeMap<Integer, SortedMap<LocalDate, SpecialDay>>();
        requested
                .special()
                .forEach((date, day) -> periodsByRow
                        .computeIfAbsent(
                                place.special().get(date).mostSpecificRow().number(), _ -> new TreeMap<>())
                        .put(date, day));
        return periodsByRow.values().stream()
                .flatMap(period ->
                        ClosedDay.of(calendars, new SpecialDays(requested.scope(), period, new TreeSet<>())).stream())
                .filter(day -> day.isKept() && !day.isRegular())
                .map(ClosedDay::date)
                .sorted()
                .toList();
    }

    private static List<SpecialDays> openDaysWithin(SpecialDays wide, Map<Scope, SpecialDays> daysByPlace) {
        List<SpecialDays> within = new ArrayList<>();
        for (SpecialDays inner : daysByPlace.values()) {
            if (wide.scope().strictlyEncloses(inner.scope())) {
                var days = new TreeMap<>(inner.special());
                days.keySet().retainAll(wide.special().keySet());
                days.values().removeIf(SpecialDay::isClosed);
                if (!days.isEmpty()) {
                    within.add(new SpecialDays(inner.scope(), days, new TreeSet<>()));
                }
            }
        }
        return within;
    }

    LibraryCommand.SetOpeningHours command(Optional<OpeningHours> storedHours, boolean cancelReservations) {
        LibraryCommand.SetOpeningHours command = place.command(storedHours, cancelReservations);
        return command.with(command.specialDays().without(keptClosed), within);
    }

    /** Returns the hours as they were parsed, and what follows from them, for staff to check. */
    String describe() {
        String dates = keptClosed.stream().map(LocalDate::toString).collect(Collectors.joining(", "));
        return place.describe(keptClosed)
                + (keptClosed.isEmpty() ? "" : "; keeps its hours on " + dates)
                + (alsoChanged.isEmpty() ? "" : "; also changes the hours of " + String.join(", ", alsoChanged));
    }
}
