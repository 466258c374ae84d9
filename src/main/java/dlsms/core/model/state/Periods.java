package dlsms.core.model.state;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import java.util.Arrays;
import java.util.List;

/** Periods against which many reservations are tested, without building an object for each. Immutable. */
public final class Periods {

    private final long[] startMicros;
    private final long[] endMicros;

    /** @param periods in order, and without overlaps */
    public Periods(List<Slot> periods) {
        startMicros =
                periods.stream().mapToLong(each -> Micros.of(each.start())).toArray();
        endMicros = periods.stream().mapToLong(each -> Micros.of(each.end())).toArray();
    }

    /** Returns the start of the first period, or a time after every reservation if there is none. */
    long firstMicros() {
        return startMicros.length == 0 ? Long.MAX_VALUE : startMicros[0];
    }

    long lastMicros() {
        return endMicros.length == 0 ? Long.MAX_VALUE : endMicros[endMicros.length - 1];
    }

    boolean overlap(LiveReservation live) {
        int found = Arrays.binarySearch(endMicros, live.start);
        int firstEndingLater = found < 0 ? -found - 1 : found + 1;
        return firstEndingLater < startMicros.length && startMicros[firstEndingLater] < live.end;
    }
}
