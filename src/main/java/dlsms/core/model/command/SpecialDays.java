package dlsms.core.model.command;

import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Scope;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A change to the special days of one place.
 *
 * @param special days with special hours, added to the existing ones
 * @param usualAgain days that return to the regular hours
 */
public record SpecialDays(Scope scope, SortedMap<LocalDate, SpecialDay> special, SortedSet<LocalDate> usualAgain) {

    public SortedSet<LocalDate> dates() {
        var dates = new TreeSet<>(usualAgain);
        dates.addAll(special.keySet());
        return dates;
    }

    public LibraryCommand.SetOpeningHours toCommand(boolean cancelReservations) {
        return new LibraryCommand.SetOpeningHours(scope, Optional.empty(), special, usualAgain, cancelReservations);
    }

    /** Returns the same change for another place. */
    public SpecialDays at(Scope place) {
        return new SpecialDays(place, special, usualAgain);
    }

    /** Returns a copy that leaves these dates unchanged. */
    public SpecialDays without(Collection<LocalDate> dates) {
        var copy = new SpecialDays(scope, new TreeMap<>(special), new TreeSet<>(usualAgain));
        dates.forEach(copy.special::remove);
        dates.forEach(copy.usualAgain::remove);
        return copy;
    }
}
