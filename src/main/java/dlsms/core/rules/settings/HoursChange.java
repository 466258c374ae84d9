package dlsms.core.rules.settings;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.DaySpans;
import dlsms.core.hours.Hours;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Outcome;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.state.Calendars;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The opening hours that result from a command, for its place and for the places within. A new special day shortens
 * the special days of those places, so that none of them stays open by accident.
 */
public final class HoursChange {

    /** The maximum number of special days per place. */
    private static final int SPECIAL_DAYS_MAX = 1_000;

    private final Calendars before;
    private Calendars after;
    private Optional<Outcome.Rejected> refusal = Optional.empty();

    /** @param command its places must be resolved */
    public HoursChange(Calendars before, LibraryCommand.SetOpeningHours command) {
        this.before = before;
        this.after = before;
        set(command.specialDays(), command.usual());
        if (!before.shortensPlacesWithin()) {
            return;
        }
        command.within().forEach(days -> set(days, Optional.empty()));
        for (Scope place : before.placesWithin(command.scope())) {
            SortedSet<LocalDate> dates = command.specialDays().dates();
            dates.retainAll(before.ownHours(place).special().keySet());
            command.within().stream()
                    .filter(days -> days.scope().equals(place))
                    .forEach(days -> dates.removeAll(days.dates()));
            if (!dates.isEmpty()) {
                set(adjust(place, dates), Optional.empty());
            }
        }
    }

    /** Returns the new hours. They may contain records that have become empty. */
    public Calendars after() {
        return after;
    }

    /** Returns the limit that the change would exceed, if any. */
    public Optional<Outcome.Rejected> refusal() {
        return refusal;
    }

    private void set(SpecialDays days, Optional<LibraryCommand.UsualHours> usual) {
        Scope place = days.scope();
        Optional<Integer> number = after.recordNumberFor(place);
        Hours old = after.ownHours(place);
        Hours hours = usual.map(regular -> new Hours(regular.week(), old.special()))
                .orElse(old)
                .withSpecialDays(days.special(), days.usualAgain());
        if (number.isEmpty()) {
            refusal = Optional.of(Refusal.limitReached("openingHoursMax", PlaceRecord.RECORD_NUMBER_MAX));
        } else if (hours.special().size()
                > Math.max(SPECIAL_DAYS_MAX, old.special().size())) {
            // The upgrade to level 7 may have left a place with more.
            refusal = Optional.of(Refusal.limitReached("specialDaysMax", SPECIAL_DAYS_MAX));
        } else {
            var zone = usual.isPresent() ? usual.get().zone() : after.get(place).flatMap(OpeningHours::zone);
            after = after.with(new OpeningHours(number.get(), place, zone, hours));
        }
    }

    /**
     * Shortens the place's special days to the new hours around it. A day that repeated a removed one is shortened to
     * the place's regular hours, and removed if that leaves just those.
     */
    private SpecialDays adjust(Scope place, SortedSet<LocalDate> dates) {
        var adjusted = new SpecialDays(place, new TreeMap<>(), new TreeSet<>());
        Calendar regular = after.withoutSpecialDays(place, dates).at(place);
        for (LocalDate date : dates) {
            SpecialDay own = before.ownHours(place).special().get(date);
            var ownSpans = new DaySpans(own.open(), before.at(place).openSpans(date.plusDays(1)));
            Optional<SpecialDay> oldLimit = enclosingDay(before, place, date);
            Optional<SpecialDay> limit = enclosingDay(after, place, date);
            if (limit.isEmpty() && oldLimit.equals(Optional.of(own))) {
                List<OpenSpan> usual = regular.openSpans(date);
                if (OpenSpan.covers(own.open(), usual)) {
                    adjusted.usualAgain().add(date);
                } else {
                    var usualSpans = new DaySpans(usual, regular.openSpans(date.plusDays(1)));
                    adjusted.special().put(date, new SpecialDay(ownSpans.intersect(usualSpans), own.reason()));
                }
            } else if (limit.isPresent() && !limit.map(SpecialDay::open).equals(oldLimit.map(SpecialDay::open))) {
                Hours enclosing = after.enclosingWithSpecialDay(place, date).orElseThrow();
                List<OpenSpan> left = ownSpans.intersect(enclosing.limitsOn(date));
                if (!left.equals(OpenSpan.sorted(own.open()))) {
                    adjusted.special()
                            .put(date, new SpecialDay(left, limit.get().reason()));
                }
            }
        }
        return adjusted;
    }

    private static Optional<SpecialDay> enclosingDay(Calendars calendars, Scope place, LocalDate date) {
        return calendars.enclosingWithSpecialDay(place, date).flatMap(hours -> hours.specialDay(date));
    }
}
