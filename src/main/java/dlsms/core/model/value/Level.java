package dlsms.core.model.value;

import java.util.Optional;

/**
 * A feature level, which lets two releases run in one cluster. The leader raises the cluster to the highest level that
 * all members support, unless an operator holds the upgrade. Commands, fields and rules of a level are used only once
 * the cluster has that level.
 *
 * <p>A new command, a new field of a command, and a changed rule for an existing command all need a {@link Behaviour}.
 * A released level never changes.
 */
public enum Level {
    /** The level of an empty state, and of release 0.1. */
    ZERO,
    /** The level of release 0.2. */
    ONE,
    /** The level of release 0.3. */
    TWO,
    /** The level of release 0.4. */
    THREE,
    /** The level of release 1.0.0. */
    FOUR,
    /** The level of release 1.1.0. */
    FIVE,
    /** The level of release 1.2.0. */
    SIX,
    /** The level of release 2.0.0. */
    SEVEN;

    /**
     * The level of the previous release, which is the lowest whose commands this release decides. The levels below it
     * occur only in stored data.
     */
    public static final Level OLDEST = SIX;

    /** The highest level that this release supports. */
    public static final Level NEWEST = values()[values().length - 1];

    /** Returns whether a cluster at this level has the behaviour. */
    public boolean has(Behaviour behaviour) {
        return supports(behaviour.level());
    }

    /** Returns whether a cluster at this level accepts a command or value that needs the given level. */
    public boolean supports(Level requiredLevel) {
        return compareTo(requiredLevel) >= 0;
    }

    /** Returns whether this release has no rules for the level, so that a state must be raised before it is used. */
    public boolean isOutdated() {
        return !supports(OLDEST);
    }

    /** Returns whether reservations that were made at this level have one calendar UID for each stay. */
    public boolean hasCalendarIdsPerStay() {
        return supports(THREE);
    }

    /** Returns the number used in the log, on disk and on the wire. */
    public int number() {
        return ordinal();
    }

    /** Returns the level with this number, or empty if this release doesn't support it. */
    public static Optional<Level> of(int number) {
        return number >= 0 && number < values().length ? Optional.of(values()[number]) : Optional.empty();
    }
}
