package dlsms.core.model;

import java.util.List;

/**
 * The requirements that a seat must meet.
 *
 * @param features the required features, as in {@link Seat#features}
 * @param acceptsRooms whether a group room is acceptable
 */
public record SeatRequirements(List<String> features, int people, boolean acceptsRooms) {

    public SeatRequirements {
        features = List.copyOf(features);
    }

    public boolean areMetBy(Seat seat) {
        return (acceptsRooms || !seat.isRoom())
                && seat.details().people() >= people
                && (features.isEmpty() || seat.features().containsAll(features));
    }
}
