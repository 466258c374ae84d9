package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.SeatEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of a command: the caller's outcome and the events that change the state. It is computed only once. */
public record Decision(Outcome outcome, List<SeatEvent> events) {

    static Decision of(Outcome outcome, SeatEvent... events) {
        return new Decision(outcome, List.of(events));
    }

    /** Returns this decision with the given events inserted before its own events. */
    Decision after(List<SeatEvent> earlier) {
        return earlier.isEmpty()
                ? this
                : new Decision(
                        outcome,
                        Stream.concat(earlier.stream(), events.stream()).toList());
    }

    /** Returns this decision with the given events after its own events. */
    Decision followedBy(List<SeatEvent> later) {
        return later.isEmpty() ? this : new Decision(outcome, later).after(events);
    }

    Decision with(SeatEvent last) {
        return new Decision(
                outcome, Stream.concat(events.stream(), Stream.of(last)).toList());
    }

    /**
     * Returns the decision that stores the settings of a place.
     *
     * @param isEmpty true if no settings remain, so that the record is removed
     */
    static Decision set(Cause cause, Optional<? extends PlaceRecord> before, PlaceRecord after, boolean isEmpty) {
        var outcome = new Outcome.Changed(after);
        return isEmpty
                ? before.map(gone -> of(outcome, SeatEvent.Changed.removed(cause, gone)))
                        .orElseGet(() -> of(outcome))
                : of(outcome, new SeatEvent.Changed(cause, before.map(same -> same), Optional.of(after)));
    }
}
