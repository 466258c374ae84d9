package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.StateRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Collects the events of an import, row by row. */
final class ImportedChanges {

    private final List<SeatEvent> events = new ArrayList<>();
    private int added;
    private int changed;

    void add(Cause cause, StateRecord record) {
        events.add(SeatEvent.Changed.added(cause, record));
        added += 1;
    }

    /** Records an update, unless the row changes nothing. */
    void change(Cause cause, StateRecord before, StateRecord after) {
        if (!after.equals(before)) {
            events.add(SeatEvent.Changed.updated(cause, before, after));
            changed += 1;
        }
    }

    /** Adds events that follow from the latest change. */
    void addEvents(List<SeatEvent> following) {
        events.addAll(following);
    }

    /** Returns the number of records added so far. */
    int added() {
        return added;
    }

    /**
     * Returns the import's decision.
     *
     * @param others further events that follow from the import
     */
    Decision decision(List<SeatEvent> others) {
        return new Decision(
                new Outcome.Imported(added, changed),
                Stream.concat(events.stream(), others.stream()).toList());
    }
}
