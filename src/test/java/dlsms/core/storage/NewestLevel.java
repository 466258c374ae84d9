package dlsms.core.storage;

import dlsms.core.model.Policy;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import java.util.List;

/** Starts a state machine's store at the newest level without a log entry, so that a test's first entry has index 1. */
public final class NewestLevel {

    private NewestLevel() {}

    /** Sets the level of a store that has applied no entry yet, and returns the store. */
    public static <R extends LibraryRecords> R in(R records) {
        AppliedState none = records.load(new LibraryState(Policy.DEFAULT));
        if (none.position().index() == 0) {
            var raised = new AppliedState(
                    none.position(),
                    none.stampMicros(),
                    none.eventsHash(),
                    none.lastIds(),
                    none.retention(),
                    Level.NEWEST,
                    none.upgradeHold(),
                    none.setBack(),
                    none.outageEnd(),
                    0);
            records.write(new StateChange(raised, List.of(), List.of(), List.of(), 0));
        }
        return records;
    }
}
