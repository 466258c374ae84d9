package dlsms.core.rules;

import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.value.Slot;

/** Changes of seats, as tests of other packages ask for them. */
public final class SeatChanges {

    private SeatChanges() {}

    /** For that time. Of no length: open again. */
    public static SeatChange closed(Slot slot, String reason) {
        return SeatChange.builder()
                .closing(new SeatDetails.Closing(slot, reason))
                .build();
    }
}
