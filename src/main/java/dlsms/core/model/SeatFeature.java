package dlsms.core.model;

import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.VersionedField;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Features of a seat besides power and a monitor. The constant names are stored on disk and appear in the API. */
public enum SeatFeature implements VersionedField {
    /** The seat is at a window. */
    WINDOW,
    /** The seat is in a quiet zone. */
    QUIET,
    /** The seat has step-free access and room for a wheelchair. */
    ACCESSIBLE,
    /** The desk is a standing desk or is height-adjustable. */
    STANDING,
    /** The seat is a room for a group. */
    GROUP_ROOM;

    @Override
    public Behaviour behaviour() {
        return switch (this) {
            case WINDOW, QUIET, ACCESSIBLE, STANDING -> Behaviour.SEAT_DETAILS;
            case GROUP_ROOM -> Behaviour.GROUP_ROOMS;
        };
    }

    @Override
    public String fieldName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the feature with this field name, or empty if there is none. */
    public static Optional<SeatFeature> of(String name) {
        return Arrays.stream(values())
                .filter(feature -> feature.fieldName().equals(name))
                .findFirst();
    }
}
