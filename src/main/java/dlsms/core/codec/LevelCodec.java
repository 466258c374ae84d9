package dlsms.core.codec;

import dlsms.core.model.value.Level;
import dlsms.engine.port.NodeTooOldException;

/** Converts the cluster's level from its number on disk and on the wire. Thread-safe. */
public final class LevelCodec {

    private LevelCodec() {}

    /** @throws NodeTooOldException if a later release introduced the level */
    public static Level decode(int number) {
        return Level.of(number).orElseThrow(() -> NodeTooOldException.of(number, Level.NEWEST.number()));
    }
}
