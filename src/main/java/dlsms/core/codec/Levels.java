package dlsms.core.codec;

import dlsms.core.seat.value.Level;
import dlsms.engine.node.NodeTooOldException;

/** Converts the cluster's level from its number on disk and on the wire. Thread-safe. */
public final class Levels {

    private Levels() {}

    /** @throws NodeTooOldException if a later release introduced the level */
    public static Level decode(int number) {
        return Level.of(number).orElseThrow(() -> NodeTooOldException.of(number, Level.NEWEST.number()));
    }
}
