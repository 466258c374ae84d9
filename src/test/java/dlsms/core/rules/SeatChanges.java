package dlsms.core.rules;

import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.value.Slot;

/** Builds seat changes for tests in other packages. */
public final class SeatChanges {

    private SeatChanges() {}

    /** Returns a change that closes a seat during {@code slot}. An empty slot removes closures. */
    public static SeatChange closed(Slot slot, String reason) {
        return SeatChange.builder()
                .closing(new SeatDetails.Closing(slot, reason))
                .build();
    }
}
