package dlsms.sim;

import java.util.EnumSet;

/** The points at which a node is set to crash. It crashes at the first one that it reaches. */
final class CrashPlan {
    private final EnumSet<CrashPoint> planned = EnumSet.noneOf(CrashPoint.class);

    void add(CrashPoint point) {
        planned.add(point);
    }

    void clear() {
        planned.clear();
    }

    boolean isPlanned(CrashPoint point) {
        return planned.contains(point);
    }

    /** @throws SimulatedCrash if a crash is planned at this point */
    void crashIfPlanned(CrashPoint point) {
        if (isPlanned(point)) {
            throw new SimulatedCrash(point);
        }
    }
}
