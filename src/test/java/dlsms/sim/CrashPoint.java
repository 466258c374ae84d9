package dlsms.sim;

import java.util.List;

/** The point within a node's turn at which it crashes. A synced batch survives completely or not at all. */
enum CrashPoint {
    /** While installing a snapshot; the old state survives. */
    INSTALL_LOST,
    /** While installing a snapshot; the new state survives, but the install is never acknowledged. */
    INSTALL_KEPT,
    /** While writing the log; the partial batch fails its checksum and is dropped, and no promises are sent. */
    LOG_WRITE_LOST,
    /** While writing the log; the batch survives, but no promises are sent. */
    LOG_WRITE_KEPT,
    /** After sending half of the promises (the messages that must wait for the log write). */
    AMONG_PROMISES,
    /** After sending the messages, before applying any entry. */
    BEFORE_APPLY,
    /** After applying all entries, before answering any client. */
    AFTER_APPLY;

    static final List<CrashPoint> INSTALL_POINTS = List.of(INSTALL_LOST, INSTALL_KEPT);
    static final List<CrashPoint> TURN_POINTS =
            List.of(LOG_WRITE_LOST, LOG_WRITE_KEPT, AMONG_PROMISES, BEFORE_APPLY, AFTER_APPLY);

    /** Returns the fault that a crash at this point is counted as. */
    Fault fault() {
        return switch (this) {
            case INSTALL_LOST, INSTALL_KEPT -> Fault.CRASH_IN_INSTALL;
            case LOG_WRITE_LOST -> Fault.TORN_WRITE;
            case LOG_WRITE_KEPT, AMONG_PROMISES, BEFORE_APPLY, AFTER_APPLY -> Fault.CRASH_IN_TURN;
        };
    }
}
