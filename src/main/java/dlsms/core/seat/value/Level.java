package dlsms.core.seat.value;

import java.util.Optional;

/**
 * Lets two releases run in one cluster. A cluster has the highest level that all its members know. Commands, fields and
 * rules of a level enter the log only when the cluster has that level.
 *
 * <p>A new command, a new field of a command, and a rule that decides otherwise for the same command need a level:
 * {@code SeatCommand.since} for commands, {@code SeatState.level} for rules.
 */
public enum Level {
    /** The first release. It doesn't know levels: a node that tells none has this one. */
    ZERO,
    /** Clusters have levels. Released as commit 882d21a, so nothing new may need only this level. */
    ONE,
    /** Released as commit b6fc068, so nothing new may need only this level. */
    TWO,
    /** Not released yet: new commands, fields and rules need this level. */
    THREE;

    /** The highest level that this release knows. */
    public static final Level NEWEST = values()[values().length - 1];

    /** As it stands in the log, on the disk and on the wire. */
    public int number() {
        return ordinal();
    }

    /** Empty: a later release's. */
    public static Optional<Level> of(int number) {
        return number >= 0 && number < values().length ? Optional.of(values()[number]) : Optional.empty();
    }
}
