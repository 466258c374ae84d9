package dlsms.core.rules;

import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.Slot;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds seat changes for tests in other packages. */
public final class SeatChanges {

    private SeatChanges() {}

    /** Returns a change that closes a seat during {@code slot}. An empty slot removes closures. */
    public static SeatChange closed(Slot slot, String reason) {
        return SeatChange.builder()
                .closing(new SeatDetails.Closure(slot, reason))
                .build();
    }

    /** Returns a change that adds a feature and sets the capacity. */
    public static SeatChange equipped(SeatFeature feature, int people) {
        return ofFeature(feature, true, Map.of(SeatQuantity.PEOPLE, people));
    }

    /** Returns a change that removes a feature. */
    public static SeatChange unequipped(SeatFeature feature) {
        return ofFeature(feature, false, Map.of());
    }

    private static SeatChange ofFeature(SeatFeature feature, boolean isPresent, Map<SeatQuantity, Integer> quantities) {
        return new SeatChange(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(Map.of(feature, isPresent)),
                new TreeMap<>(quantities),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>());
    }
}
