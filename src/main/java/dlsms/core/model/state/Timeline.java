package dlsms.core.model.state;

import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;

/** The values that something has had, built backwards from the current one. The oldest one applies to all the past. */
final class Timeline<T> {

    /** A value that applied until the log entry at {@code replacedByIndex}. */
    private record Version<T>(T value, long replacedByIndex, Instant until) {}

    private final Deque<Version<T>> versions = new ArrayDeque<>();

    Timeline(T current) {
        versions.add(new Version<>(current, Long.MAX_VALUE, Instant.MAX));
    }

    /** Adds the value that a change replaced. The change must precede those that were added so far. */
    void addEarlier(T value, AvailabilityChange change) {
        // A later change has an earlier time if an operator has set the time back.
        Instant until =
                Collections.min(List.of(change.time(), versions.getFirst().until()));
        versions.addFirst(new Version<>(value, change.index(), until));
    }

    /** Returns the index of the entry that replaced the oldest value. */
    long firstChangeIndex() {
        return versions.getFirst().replacedByIndex();
    }

    T at(Instant moment) {
        return versions.stream()
                .filter(version -> version.until().isAfter(moment))
                .findFirst()
                .orElseThrow()
                .value();
    }

    /** Returns the value just after the log entry was applied. */
    T afterEntry(long index) {
        return versions.stream()
                .filter(version -> version.replacedByIndex() > index)
                .findFirst()
                .orElseThrow()
                .value();
    }

    /** Passes each value of the period with its part of the period, in order. */
    void forEachIn(Slot period, BiConsumer<Slot, T> consumer) {
        Instant from = Instant.MIN;
        for (Version<T> version : versions) {
            Slot part = new Slot(from, version.until()).intersection(period);
            if (part.start().isBefore(part.end())) {
                consumer.accept(part, version.value());
            }
            from = version.until();
        }
    }
}
