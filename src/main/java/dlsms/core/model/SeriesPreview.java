package dlsms.core.model;

import dlsms.core.hours.OpenSpan;
import dlsms.core.model.value.Slot;
import java.util.List;
import java.util.Optional;

/** What would become of a request for several reservations if the refused dates were left out. */
public sealed interface SeriesPreview {

    /** The request would be refused whatever its dates. */
    record Refused(Outcome.Rejected refusal) implements SeriesPreview {}

    /**
     * The dates that have been tried so far.
     *
     * @param accepted the reservations that they would make
     */
    record Dates(List<Date> dates, List<Reservation> accepted, boolean isComplete) implements SeriesPreview {

        public static final Dates NONE_YET = new Dates(List.of(), List.of(), false);
    }

    /**
     * The seats that are requested for one period. They are reserved together or not at all.
     *
     * @param overridden the refusals that the user would get, but staff don't
     * @param dayHours present if the period doesn't fit the opening hours
     */
    record Date(
            Slot period, Optional<Outcome.Rejected> refusal, List<Refusal> overridden, Optional<DayHours> dayHours) {}

    /**
     * @param open empty if the place is closed all day
     * @param reason the library's reason for special hours; may be empty
     */
    record DayHours(List<OpenSpan> open, String reason) {}
}
