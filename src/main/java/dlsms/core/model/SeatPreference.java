package dlsms.core.model;

import dlsms.core.model.value.SeatId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A set of acceptable seats: one specific seat, or the seats of a branch or area that have certain features.
 *
 * @param features the required features, as in {@link Seat#features}
 * @param near a preferred seat. If it is not free, a seat close to it is chosen
 */
public record SeatPreference(Optional<SeatId> seat, Scope place, List<String> features, Optional<SeatId> near) {

    public SeatPreference {
        features = List.copyOf(features);
    }

    public static SeatPreference of(SeatId seat) {
        return new SeatPreference(Optional.of(seat), Scope.ALL, List.of(), Optional.empty());
    }

    /** Returns a copy that also requires the feature. */
    public SeatPreference with(SeatFeature feature) {
        return new SeatPreference(
                seat,
                place,
                Stream.concat(features.stream(), Stream.of(feature.fieldName())).toList(),
                near);
    }

    public SeatPreference withPlace(Scope other) {
        return new SeatPreference(seat, other, features, near);
    }

    /** Describes the preference for the audit log, such as {@code Main/Hall power near 7}. */
    public String describe() {
        String name = place.area().isEmpty() ? place.branch() : place.branch() + "/" + place.area();
        return seat.map(id -> "seat " + id)
                .orElseGet(() -> (name + " " + String.join(" ", features)).strip()
                        + near.map(id -> " near " + id).orElse(""));
    }
}
