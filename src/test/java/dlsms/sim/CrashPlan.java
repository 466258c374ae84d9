package dlsms.sim;

import java.util.EnumSet;

/** The points at which a node is set to crash. It crashes at the first one that it reaches. */
final class CrashPlan {
    private final EnumSet<CrashPoint> planned = EnumSet.noneOf(CrashPoint.class);

    void at(CrashPoint point) {
        planned.add(point);
    }

    void forget() {
        planned.clear();
    }

    boolean isAt(CrashPoint point) {
        return planned.contains(point);
    }

    /** @throws SimulatedCrash if a crash is planned at this point */
    void pass(CrashPoint point) {
        if (isAt(point)) {
            throw new SimulatedCrash(point);
        }
    }
}
