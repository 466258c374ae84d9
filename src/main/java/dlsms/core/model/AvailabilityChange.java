package dlsms.core.model;

import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.List;

/**
 * Records what applied before a log entry changed a seat or opening hours, so that reports can tell what was available
 * on any past day. These records contain no personal data and are kept forever, on disk only.
 *
 * <p>Totals written at each midnight would need the same history, for moved seats and earlier time zones, and would
 * have to catch up after an outage.
 *
 * @param subject the seat's number, or {@link #LIBRARY}
 * @param index the index of the log entry
 * @param ordinal the position among the changes of that entry
 */
public record AvailabilityChange(int subject, long index, int ordinal, Instant time, Content content) {

    /** The subject of the changes that concern no single seat. */
    public static final int LIBRARY = 0;

    /** Finds the recorded changes. */
    public interface Source {

        /** Returns the changes of a subject, oldest first. */
        List<AvailabilityChange> changesOf(int subject);
    }

    /** What the entry changed. */
    public sealed interface Content {}

    /** The seat didn't exist before. */
    public record SeatAdded() implements Content {}

    public record SeatChanged(SeatAvailability before) implements Content {}

    /** @param before has neither a zone nor hours if the place had no settings of its own */
    public record HoursChanged(OpeningHours before) implements Content {}

    /**
     * History was imported for days on which its seats didn't exist yet. Those days get the seats and hours of the time
     * of the import.
     */
    public record DaysImported(String branch, List<Slot> days) implements Content {}

    /** Changes are recorded from now on. Earlier days count as release 1.2 reported them at this moment. */
    public record RecordingStarted() implements Content {}
}
