package dlsms.core.seat;

import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Instant;
import java.util.Optional;

/**
 * A user's place on the waitlist, for one seat or for any seat in a branch.
 *
 * @param seat the requested seat, or empty for any seat in {@code branch}
 * @param branch the requested branch, or the requested seat's branch
 * @param desired the requested time, or empty for any time
 * @param end the end of the requested period, or empty if only the moment {@code desired} matters
 * @param notified when the user was notified of a free seat, or empty if still waiting
 * @param offer the user's offer, present until the seat may be offered to the next user
 * @param area the requested area if no seat is given; empty for any area
 * @param needs present if the entry results from a {@link SeatWish} that no seat fitted. Such an entry is removed when
 *     its period ends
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
        String area,
        Optional<SeatNeeds> needs)
        implements StateRecord {

    /** Creates an entry that accepts every kind of seat. */
    public WaitlistEntry(
            WaitlistId id,
            UserId user,
            Optional<SeatId> seat,
            String branch,
            Optional<Instant> desired,
            Optional<Instant> end,
            Instant created,
            Optional<Instant> notified,
            Optional<Offer> offer,
            String area) {
        this(id, user, seat, branch, desired, end, created, notified, offer, area, Optional.empty());
    }

    @Override
    public int number() {
        return id.value();
    }

    /** Returns a copy that is marked as notified at {@code moment}. */
    public WaitlistEntry notifiedAt(Instant moment) {
        return new WaitlistEntry(
                id, user, seat, branch, desired, end, created, Optional.of(moment), Optional.empty(), area, needs);
    }

    public WaitlistEntry with(Optional<Offer> next) {
        return new WaitlistEntry(id, user, seat, branch, desired, end, created, notified, next, area, needs);
    }

    /** Returns a copy that waits for another period. */
    public WaitlistEntry during(Slot span) {
        return new WaitlistEntry(
                id,
                user,
                seat,
                branch,
                Optional.of(span.start()),
                Optional.of(span.end()),
                created,
                notified,
                offer,
                area,
                needs);
    }

    /** Returns whether both entries are for the same user, seats and time. */
    public boolean isLike(WaitlistEntry other) {
        return user.equals(other.user)
                && seat.equals(other.seat)
                && branch.equals(other.branch)
                && area.equals(other.area)
                && desired.equals(other.desired)
                && end.equals(other.end)
                && needs.equals(other.needs);
    }

    /** Returns whether the seat is in the requested branch and area. */
    public boolean isForPlaceOf(Seat any) {
        return branch.equals(any.branch()) && (area.isEmpty() || area.equals(any.area()));
    }

    /** Returns whether the seat offers what the user needs. */
    public boolean accepts(Seat any) {
        return needs.isEmpty() || needs.get().areMetBy(any);
    }

    /** Returns the requested period, or empty if the entry lacks a start or an end. */
    public Optional<Slot> span() {
        return desired.flatMap(start -> end.map(until -> new Slot(start, until)));
    }

    /** Returns a copy that is waiting again, without a notification or an offer. */
    public WaitlistEntry waiting() {
        return new WaitlistEntry(
                id, user, seat, branch, desired, end, created, Optional.empty(), Optional.empty(), area, needs);
    }
}
