package dlsms.core.rules.context;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.PlaceRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of a command: the caller's outcome and the events that change the state. It is computed only once. */
public record Decision(Outcome outcome, List<LibraryEvent> events) {

    public static Decision of(Outcome outcome, LibraryEvent... events) {
        return new Decision(outcome, List.of(events));
    }

    /** Returns this decision with the given events inserted before its own events. */
    public Decision precededBy(List<LibraryEvent> earlierEvents) {
        return earlierEvents.isEmpty()
                ? this
                : new Decision(
                        outcome,
                        Stream.concat(earlierEvents.stream(), events.stream()).toList());
    }

    /** Returns this decision with the given events after its own events. */
    public Decision followedBy(List<LibraryEvent> laterEvents) {
        return laterEvents.isEmpty() ? this : new Decision(outcome, laterEvents).precededBy(events);
    }

    public Decision with(LibraryEvent event) {
        return new Decision(
                outcome, Stream.concat(events.stream(), Stream.of(event)).toList());
    }

    /**
     * Returns the decision that stores the settings of a place.
     *
     * @param isEmpty true if no settings remain, so that the record is removed
     */
    public static Decision ofSettings(
            Cause cause, Optional<? extends PlaceRecord> before, PlaceRecord after, boolean isEmpty) {
        var outcome = new Outcome.Changed(after);
        return isEmpty
                ? before.map(removed -> of(outcome, LibraryEvent.Changed.removed(cause, removed)))
                        .orElseGet(() -> of(outcome))
                : of(outcome, new LibraryEvent.Changed(cause, before.map(same -> same), Optional.of(after)));
    }
}
