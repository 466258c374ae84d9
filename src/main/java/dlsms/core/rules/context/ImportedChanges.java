package dlsms.core.rules.context;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.StateRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Collects the events of an import, row by row. */
public final class ImportedChanges {

    private final List<LibraryEvent> events = new ArrayList<>();
    private int addedCount;
    private int changedCount;

    public void add(Cause cause, StateRecord record) {
        events.add(LibraryEvent.Changed.added(cause, record));
        addedCount += 1;
    }

    /** Records an update, unless the row changes nothing. */
    public void update(Cause cause, StateRecord before, StateRecord after) {
        if (!after.equals(before)) {
            events.add(LibraryEvent.Changed.updated(cause, before, after));
            changedCount += 1;
        }
    }

    /** Adds events that follow from the latest change. */
    public void addEvents(List<LibraryEvent> followUpEvents) {
        events.addAll(followUpEvents);
    }

    /** Returns the number of records added so far. */
    public int addedCount() {
        return addedCount;
    }

    /**
     * Returns the import's decision.
     *
     * @param extraEvents further events that follow from the import
     */
    public Decision toDecision(List<LibraryEvent> extraEvents) {
        return new Decision(
                new Outcome.Imported(addedCount, changedCount),
                Stream.concat(events.stream(), extraEvents.stream()).toList());
    }
}
