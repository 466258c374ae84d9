package dlsms.core.seat;

import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.VersionedField;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Features of a seat besides power and a monitor. Disk and API contain their names. */
public enum SeatFeature implements VersionedField {
    /** It stands at a window. */
    WINDOW,
    /** Nobody talks there. */
    QUIET,
    /** One gets there without steps, and a wheelchair fits. */
    ACCESSIBLE,
    /** The desk is for standing, or can be raised. */
    STANDING,
    /** It is a room for a group. */
    GROUP_ROOM;

    @Override
    public Level since() {
        return this == GROUP_ROOM ? Level.TWO : Level.ONE;
    }

    @Override
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Empty: there is no such feature. */
    public static Optional<SeatFeature> of(String name) {
        return Arrays.stream(values())
                .filter(feature -> feature.field().equals(name))
                .findFirst();
    }
}
