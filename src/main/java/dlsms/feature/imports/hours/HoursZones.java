package dlsms.feature.imports.hours;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Scope;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.PlaceRowGroups;
import dlsms.feature.imports.table.SeatColumns;
import dlsms.feature.settings.TimeZones;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import dlsms.service.LocalTimeResolver;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The time zones in a table of opening hours. A row may name a zone beside its hours, or only a zone. */
final class HoursZones {

    static final Column ZONE = Column.of("time_zone", "Zeitzone", "时区").ignoredIfAmbiguous();

    private static final Set<String> ZONE_ROW_COLUMNS =
            Set.of(SeatColumns.BRANCH.name(), SeatColumns.AREA.name(), ZONE.name());

    private HoursZones() {}

    /** Returns whether the row has only a place and its zone. */
    static boolean hasOnlyZone(SheetFile.Line line) {
        return !line.cell(ZONE).isEmpty()
                && line.cells().entrySet().stream()
                        .allMatch(cell -> cell.getValue().isEmpty() || ZONE_ROW_COLUMNS.contains(cell.getKey()));
    }

    /**
     * Returns {@code hours} with each place's time zone from the table. Also adds the places for which the table gives
     * a time zone but no hours.
     */
    static List<PlaceHours> addTo(List<PlaceHours> hours, SheetFile.Table table, Instant now, CellReader cells) {
        SortedMap<Scope, PlaceHours> places = new TreeMap<>();
        hours.forEach(place -> places.put(PlaceRowGroups.normalize(place.scope()), place));
        Map<String, Optional<ZoneOffsets>> zones = new HashMap<>();
        for (SheetFile.Line line : table.lines()) {
            ImportJob.checkCancelled();
            String name = line.cell(ZONE);
            if (name.isEmpty() || cells.isSkipped(line)) {
                continue;
            }
            var scope = new Scope(line.cell(SeatColumns.BRANCH), line.cell(SeatColumns.AREA));
            PlaceHours place = places.getOrDefault(
                    PlaceRowGroups.normalize(scope),
                    new PlaceHours(line.row(), scope, new TreeMap<>(), new TreeMap<>()));
            Optional<ZoneOffsets> zone =
                    zones.computeIfAbsent(name.toLowerCase(Locale.ROOT), typed -> TimeZones.offsetTable(typed, now));
            if (scope.branch().isEmpty() && !scope.area().isEmpty()) {
                cells.reportProblem(line, SeatColumns.BRANCH, "the row has an area, but no library");
            } else if (zone.isEmpty()) {
                cells.reportProblem(line, ZONE, "'" + name + "' is not a time zone, such as Europe/Berlin");
            } else if (place.zone().isPresent() && !place.zone().equals(zone)) {
                cells.reportProblem(line, ZONE, "an earlier row gives this place another time zone");
            } else {
                places.put(
                        PlaceRowGroups.normalize(scope),
                        new PlaceHours(place.row(), place.scope(), place.week(), place.special(), zone));
            }
        }
        return List.copyOf(places.values());
    }

    /** Reports the places that get times of day, but have no time zone even with those of the table. */
    static void checkAreSet(List<PlaceHours> places, ImportJob job, CellReader cells) {
        Calendars calendars = job.read(LibraryState::calendars);
        for (PlaceHours place : places) {
            if (place.zone().isPresent()) {
                Optional<Scope> scope = job.read(state -> state.places().find(place.scope()));
                calendars = scope.isPresent() ? calendars.withZone(scope.get(), place.zone()) : calendars;
            }
        }
        Calendars withNewZones = calendars;
        places.stream()
                .filter(place -> place.hasTimes()
                        && job.read(state -> LocalTimeResolver.checkZone(state, withNewZones, place.scope()))
                                .isPresent())
                .forEach(place -> cells.reportProblem(place.row(), ZONE.name(), LocalTimeResolver.ZONE_MISSING));
    }
}
