package dlsms.sim;

/** Thrown to simulate a crash in the middle of a node's turn. */
final class SimulatedCrash extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final CrashPoint point;

    SimulatedCrash(CrashPoint point) {
        super(point.name(), null, false, false);
        this.point = point;
    }

    CrashPoint point() {
        return point;
    }
}
