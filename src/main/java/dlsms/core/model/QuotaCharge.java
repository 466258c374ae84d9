package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StableHash;
import java.time.Instant;

/**
 * Time that counts towards a user's quotas although the user didn't occupy a seat of their own: a missed reservation,
 * or a meeting as a guest.
 *
 * @param asGuest true for a meeting, false for a missed reservation
 * @param interrupted see {@link ReservationDetails#interrupted}
 * @param countsUntil when the charge stops counting towards any quota
 */
public record QuotaCharge(
        ReservationId stay, SeatId seat, Slot slot, boolean asGuest, boolean interrupted, Instant countsUntil) {

    /** The maximum number of charges per user. Beyond it the oldest is dropped. */
    public static final int PER_USER_MAX = 500;

    public QuotaCharge withoutInterruption() {
        return new QuotaCharge(stay, seat, slot, asGuest, false, countsUntil);
    }

    void hashInto(StableHash hash) {
        hash.add("charge")
                .add(stay.value())
                .add(seat.value())
                .add(Micros.of(slot.start()))
                .add(Micros.of(slot.end()));
        hash.add(asGuest).add(interrupted).add(Micros.of(countsUntil));
    }
}
