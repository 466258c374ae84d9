package dlsms.core.seat;

import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Instant;
import java.util.Optional;

/**
 * Somebody waits for a seat, or for any of a branch.
 *
 * @param seat absent: any seat of {@code branch}
 * @param branch the seat's, where a seat is named
 * @param desired a moment at which the seat is wanted; absent: any
 * @param end until then it is wanted, from {@code desired} on; absent: that moment is enough
 * @param notified absent: still waits
 * @param offer of what the user was told, while the next waiter's turn depends on it
 * @param area of {@code branch}, where no seat is named; empty: any
 */
public record WaitlistEntry(
        WaitlistId id,
        UserId user,
        Optional<SeatId> seat,
        String branch,
        Optional<Instant> desired,
        Optional<Instant> end,
        Instant created,
        Optional<Instant> notified,
        Optional<Offer> offer,
        String area)
        implements StateRecord {

    @Override
    public int number() {
        return id.value();
    }

    /** The same, told at {@code moment} that a seat is free. */
    public WaitlistEntry notifiedAt(Instant moment) {
        return new WaitlistEntry(
                id, user, seat, branch, desired, end, created, Optional.of(moment), Optional.empty(), area);
    }

    public WaitlistEntry with(Optional<Offer> next) {
        return new WaitlistEntry(id, user, seat, branch, desired, end, created, notified, next, area);
    }

    /** Whether it asks for the same as {@code other}. */
    public boolean isLike(WaitlistEntry other) {
        return user.equals(other.user)
                && seat.equals(other.seat)
                && branch.equals(other.branch)
                && area.equals(other.area)
                && desired.equals(other.desired)
                && end.equals(other.end);
    }

    /** Whether the seat stands where any one is wanted. */
    public boolean isForPlaceOf(Seat any) {
        return branch.equals(any.branch()) && (area.isEmpty() || area.equals(any.area()));
    }

    /** For how long the seat is wanted; absent: nobody said. */
    public Optional<Slot> span() {
        return desired.flatMap(start -> end.map(until -> new Slot(start, until)));
    }

    /** The same, before anybody was told. */
    public WaitlistEntry waiting() {
        return new WaitlistEntry(
                id, user, seat, branch, desired, end, created, Optional.empty(), Optional.empty(), area);
    }
}
