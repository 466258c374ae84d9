package dlsms.core.model;

import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A request for any seat that matches one of the user's preferences.
 *
 * @param preferences the acceptable seats, best first, all in one branch
 */
public record SeatCriteria(UserId user, Slot slot, List<SeatPreference> preferences, PartyRequest party) {

    public static final int PREFERENCES_MAX = 5;

    public SeatCriteria {
        preferences = List.copyOf(preferences);
    }

    public SeatCriteria withSlot(Slot other) {
        return new SeatCriteria(user, other, preferences, party);
    }

    public SeatCriteria with(List<SeatPreference> others) {
        return new SeatCriteria(user, slot, others, party);
    }

    public SeatCriteria with(PartyRequest people) {
        return new SeatCriteria(user, slot, preferences, people);
    }

    /** Returns the features that any of the preferences requires, besides power and a monitor. */
    public List<SeatFeature> features() {
        return SeatFeature.allOf(
                preferences.stream().flatMap(each -> each.features().stream()).toList());
    }

    /** Describes the preferences for the audit log. */
    public String describePreferences() {
        return preferences.stream().map(SeatPreference::describe).collect(Collectors.joining("; "));
    }
}
