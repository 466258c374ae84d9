package dlsms.core.model;

import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * Whether and when a group can reserve in an area on one opening day. It holds times instead of a yes or no, so it
 * stays true as the clock advances. It is derived from the state, and never stored.
 *
 * @param openPeriods the opening hours, including those after midnight
 * @param reason the library's reason for special hours; may be empty
 * @param releaseTime when the first start can be reserved; empty if no start ever can
 * @param deadline the last moment at which the last start can be reserved; empty if the rules require no notice
 * @param drawTime when the day's seats are drawn, if the group can enter that draw
 */
public record BookingDay(
        LocalDate date,
        State state,
        List<Slot> openPeriods,
        String reason,
        Optional<Instant> releaseTime,
        Optional<Instant> deadline,
        Optional<Instant> drawTime) {

    /** What holds for the day whatever the time of the request. */
    public enum State {
        RESERVABLE,
        CLOSED,
        OTHER_GROUPS,
        WALK_IN_ONLY,
        /** No slot or length that the rules allow fits into the opening hours. */
        NO_TIME_FITS
    }

    public BookingDay {
        openPeriods = List.copyOf(openPeriods);
    }

    /** Returns when the draw starts to accept entries. */
    public Optional<Instant> drawEntryTime() {
        return drawTime.map(time -> time.minus(DrawEntry.ENTRY_WINDOW));
    }
}
