package dlsms.core.rules.settings;

import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Scope;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.Level;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps every place's hours on every day when the level is raised. At level 6, a special day also extended the hours of
 * the places within, so each of them gets such a day as its own.
 */
final class HoursUpgrade {

    private HoursUpgrade() {}

    static List<LibraryEvent> events(Calendars old, Level newLevel) {
        List<LibraryEvent> events = new ArrayList<>();
        Calendars upgraded = old.atLevel(newLevel);
        for (Scope place : old.placesWithin(Scope.ALL)) {
            var copies = new TreeMap<LocalDate, SpecialDay>();
            for (Scope enclosing : place.selfAndEnclosingScopes()) {
                for (LocalDate date : old.ownHours(enclosing).special().keySet()) {
                    if (!upgraded.at(place).openSpans(date).equals(old.at(place).openSpans(date))) {
                        copies.put(date, old.at(place).specialDay(date).orElseThrow());
                    }
                }
            }
            if (!copies.isEmpty()) {
                OpeningHours before = old.get(place).orElseThrow();
                OpeningHours after = before.withHours(before.hours().withSpecialDays(copies, new TreeSet<>()));
                upgraded = upgraded.with(after);
                events.add(LibraryEvent.Changed.updated(Cause.OPENING_HOURS_SET, before, after));
            }
        }
        return events;
    }
}
