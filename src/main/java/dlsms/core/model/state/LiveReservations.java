package dlsms.core.model.state;

import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The reservations held in memory: all CONFIRMED and CHECKED_IN ones, and the COMPLETED ones that a new reservation
 * could still overlap or a daily quota could count. Each of them occupies its seat.
 */
final class LiveReservations {

    private static final int RECENT_DETAILS_MAX = 251;

    private final long noShowGraceMicros;
    private final NumberMap<LiveReservation> byId;
    private final ReservationsBySeat bySeat;
    private final NumberMap<LiveReservation> byUser;
    private final NumberMap<LiveReservation> openByDeadline;
    private final NumberMap<LiveReservation> completedByEnd;
    private final NumberMap<LiveReservation> awaitingUser;
    private final NumberMap<LiveReservation> earlyCheckInsBySeat;
    private final PartyIndex parties;
    private final ReservationDetails[] recentDetails = new ReservationDetails[RECENT_DETAILS_MAX]; // by hash code

    LiveReservations(Policy policy) {
        this.noShowGraceMicros = Micros.of(policy.noShowGrace());
        this.bySeat = new ReservationsBySeat(Optional.empty());
        this.parties = new PartyIndex();
        this.byId = new NumberMap<>();
        this.byUser = new NumberMap<>();
        this.openByDeadline = new NumberMap<>();
        this.completedByEnd = new NumberMap<>();
        this.awaitingUser = new NumberMap<>();
        this.earlyCheckInsBySeat = new NumberMap<>();
    }

    /** Creates the copy for a {@link StateDraft}. */
    LiveReservations(LiveReservations original) {
        this.noShowGraceMicros = original.noShowGraceMicros;
        this.bySeat = new ReservationsBySeat(Optional.of(original.bySeat));
        this.parties = new PartyIndex(original.parties);
        this.byId = new NumberMap<>(original.byId);
        this.byUser = new NumberMap<>(original.byUser);
        this.openByDeadline = new NumberMap<>(original.openByDeadline);
        this.completedByEnd = new NumberMap<>(original.completedByEnd);
        this.awaitingUser = new NumberMap<>(original.awaitingUser);
        this.earlyCheckInsBySeat = new NumberMap<>(original.earlyCheckInsBySeat);
    }

    /** Returns an equal instance that a recent reservation has, or else the given one. */
    ReservationDetails share(ReservationDetails details) {
        if (details.origin().isPresent()) {
            return details; // no other stay has this origin
        }
        if (details.equals(ReservationDetails.DEFAULT)) {
            return ReservationDetails.DEFAULT;
        }
        int index = Math.floorMod(details.hashCode(), RECENT_DETAILS_MAX);
        if (!details.equals(recentDetails[index])) {
            recentDetails[index] = details;
        }
        return recentDetails[index];
    }

    void add(LiveReservation live) {
        if (!live.status().occupiesSeat() || byId.get(live.id, live.id).isPresent()) {
            throw new IllegalStateException("reservation " + live.id + " of seat " + live.seat + " is over or known");
        }
        bySeat.add(live); // must come first, because it rejects an overlapping reservation
        byId.add(live.id, live.id, live);
        byUser.add(live.user.value(), live.id, live);
        queueOf(live).add(queueKey(live), live.id, live);
        parties.add(live);
        if (live.isCheckedInEarly()) {
            earlyCheckInsBySeat.add(live.seat.value(), live.id, live);
        }
        if (live.isAwaitingUser()) {
            awaitingUser.add(live.actionNeededSince(noShowGraceMicros), live.id, live);
        }
    }

    /** @throws IllegalStateException if the reservation is not in memory */
    void remove(ReservationId id) {
        remove(get(id).orElseThrow(() -> new IllegalStateException("reservation " + id + " is not live")));
    }

    /** Removes a reservation from memory, if it is there. */
    void removeIfPresent(ReservationId id) {
        get(id).ifPresent(this::remove);
    }

    Optional<LiveReservation> get(ReservationId id) {
        return byId.get(id.value(), id.value());
    }

    /** Returns all reservations in memory, ordered by id. */
    List<LiveReservation> all() {
        return byId.values();
    }

    List<LiveReservation> of(UserId user) {
        return byUser.values(user.value(), user.value(), Integer.MAX_VALUE);
    }

    int size() {
        return byId.size();
    }

    /** Returns the seat's earliest reservation that overlaps the slot. */
    Optional<LiveReservation> overlapping(SeatId seat, Slot slot) {
        return bySeat.of(seat).findOverlapping(Micros.of(slot.start()), Micros.of(slot.end()));
    }

    List<LiveReservation> findEarlyCheckIns(SeatId seat) {
        return earlyCheckInsBySeat.isEmpty()
                ? List.of()
                : earlyCheckInsBySeat.values(seat.value(), seat.value(), Integer.MAX_VALUE);
    }

    PartyIndex parties() {
        return parties;
    }

    ReservationsBySeat bySeat() {
        return bySeat;
    }

    /** Returns at most {@code max} reservations whose deadline has passed by {@code now}, earliest first. */
    List<LiveReservation> findDue(Instant now, int max) {
        return openByDeadline.values(Long.MIN_VALUE, Micros.of(now), max);
    }

    /**
     * Returns the earliest {@link LiveReservation#actionNeededSince} among the reservations that are waiting for a
     * check-in or for a return from a break.
     */
    Optional<Instant> earliestActionNeededTime() {
        return awaitingUser.first().map(live -> Micros.toInstant(live.actionNeededSince(noShowGraceMicros)));
    }

    Optional<Instant> nextDeadline() {
        return openByDeadline.first().map(live -> Micros.toInstant(queueKey(live)));
    }

    /** Removes and returns the completed reservations that ended at or before {@code endedBy}. */
    List<Reservation> evict(Instant endedBy, int max) {
        List<LiveReservation> evictable = completedByEnd.values(Long.MIN_VALUE, Micros.of(endedBy), max);
        if (evictable.isEmpty()) {
            return List.of(); // fast path: this runs for every command
        }
        evictable.forEach(this::remove);
        return evictable.stream().map(LiveReservation::toReservation).toList();
    }

    private void remove(LiveReservation live) {
        bySeat.remove(live);
        parties.remove(live);
        if (live.isCheckedInEarly()) {
            earlyCheckInsBySeat.remove(live.seat.value(), live.id);
        }
        awaitingUser.remove(live.actionNeededSince(noShowGraceMicros), live.id);
        byId.remove(live.id, live.id);
        byUser.remove(live.user.value(), live.id);
        queueOf(live).remove(queueKey(live), live.id);
    }

    private NumberMap<LiveReservation> queueOf(LiveReservation live) {
        return live.status() == Reservation.Status.COMPLETED ? completedByEnd : openByDeadline;
    }

    private long queueKey(LiveReservation live) {
        return live.status() == Reservation.Status.COMPLETED ? live.end : live.nextDeadline(noShowGraceMicros);
    }
}
