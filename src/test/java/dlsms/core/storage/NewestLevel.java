package dlsms.core.storage;

import dlsms.core.model.Policy;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import java.util.List;

/** Sets the level of a state machine's store without a log entry, so that a test's first entry has index 1. */
public final class NewestLevel {

    private NewestLevel() {}

    /** Gives a store that has applied no entry yet the newest level, and returns the store. */
    public static <R extends LibraryRecords> R in(R records) {
        return at(Level.NEWEST, records);
    }

    /** Like {@link #in}, for a cluster that has yet to be raised. */
    public static <R extends LibraryRecords> R at(Level level, R records) {
        if (records.load(new LibraryState(Policy.DEFAULT)).position().index() == 0) {
            relabel(level, records);
        }
        return records;
    }

    /** Changes only the stored level, whatever the store has applied. */
    public static void relabel(Level level, LibraryRecords records) {
        AppliedState old = records.load(new LibraryState(Policy.DEFAULT));
        var changed = new AppliedState(
                old.position(),
                old.stampMicros(),
                old.eventsHash(),
                old.lastIds(),
                old.retention(),
                level,
                old.upgradeHold(),
                old.setBack(),
                old.outageEnd(),
                old.lastReservationBelowLevelThree());
        records.write(new StateChange(changed, List.of(), List.of(), List.of(), 0));
    }
}
