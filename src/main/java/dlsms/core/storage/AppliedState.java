package dlsms.core.storage;

import dlsms.core.model.UpgradeHold;
import dlsms.core.model.state.LastIds;
import dlsms.core.model.state.Retention;
import dlsms.core.model.value.Level;
import dlsms.engine.raft.LogPosition;
import java.time.Instant;

/**
 * How far the state has applied the log. Always written in the same batch as the changes that it covers.
 *
 * @param position last applied entry
 * @param stampMicros newest time stamp seen, in microseconds since 1970; only {@code setBack} decreases it
 * @param eventsHash rolling hash of all events so far
 * @param retention how long history is kept, and how much was already deleted
 * @param level the cluster's level
 * @param upgradeHold newest upgrade hold that this node knows; may differ between nodes
 * @param setBack the most recent reset of the state's time
 * @param outageEnd when the latest outage ended; the epoch if there has been none
 * @param lastReservationBelowLevelThree the highest reservation id when the cluster reached level 3; 0 until then
 */
public record AppliedState(
        LogPosition position,
        long stampMicros,
        long eventsHash,
        LastIds lastIds,
        Retention retention,
        Level level,
        UpgradeHold upgradeHold,
        LatestTimeReset setBack,
        Instant outageEnd,
        int lastReservationBelowLevelThree) {

    /** The state before the first entry. */
    public static final AppliedState NONE = new AppliedState(LogPosition.NONE, 0, 0, new LastIds(0, 0, 0, 0));

    /** Creates a state whose other fields are those of an empty state. */
    public AppliedState(LogPosition position, long stampMicros, long eventsHash, LastIds lastIds, Retention retention) {
        this(
                position,
                stampMicros,
                eventsHash,
                lastIds,
                retention,
                Level.ZERO,
                UpgradeHold.NONE,
                LatestTimeReset.NEVER,
                Instant.EPOCH,
                0);
    }

    /** Creates a state whose history is kept forever. */
    public AppliedState(LogPosition position, long stampMicros, long eventsHash, LastIds lastIds) {
        this(position, stampMicros, eventsHash, lastIds, Retention.FOREVER);
    }
}
