package dlsms.core.model.state;

import dlsms.core.model.ImportSource;
import dlsms.core.model.Party;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StableHash;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The compact in-memory form of a {@link Reservation}, less than half its size. Times are in microseconds. Immutable,
 * because other threads read it through a {@link Timetable}.
 */
public final class LiveReservation {

    /** The placeholder for an absent time. */
    private static final long NO_TIME = Long.MIN_VALUE;

    private static final Reservation.Status[] STATUSES = Reservation.Status.values();

    final int id;
    final UserId user;
    final SeatId seat;
    final long start;
    final long end;
    private final long createdMicros;
    private final long checkedInMicros;
    private final long checkInDeadline;
    private final byte status; // an ordinal, because a reference would make the object 8 bytes larger

    /** The details without what {@link #sourceId} replaces. Many reservations share one instance. */
    private final ReservationDetails details;

    /** The id in the other system if the reservation was imported and still has its original end, or else null. */
    private final String sourceId;

    /**
     * Whether the latest gate passages show that the user or a confirmed guest is in the building. If so, the
     * reservation is checked in automatically at its start.
     */
    final boolean isUserInside;

    /**
     * The user and seat ids are passed separately, so that reservations can share these objects.
     *
     * @param share returns equal details that other reservations have, if there are any
     */
    LiveReservation(
            Reservation reservation,
            UserId user,
            SeatId seat,
            boolean isUserInside,
            UnaryOperator<ReservationDetails> share) {
        this.id = reservation.id().value();
        this.user = user;
        this.seat = seat;
        this.isUserInside = isUserInside;
        this.start = Micros.of(reservation.slot().start());
        this.end = Micros.of(reservation.slot().end());
        this.createdMicros = Micros.of(reservation.created());
        this.status = (byte) reservation.status().ordinal();
        ReservationDetails all = reservation.details();
        this.sourceId = all.source()
                .filter(source -> source.originalEnd()
                        .equals(Optional.of(reservation.slot().end())))
                .map(ImportSource::id)
                .orElse(null);
        this.details = share.apply(sourceId == null ? all : all.withSource(Optional.empty()));
        this.checkedInMicros = reservation.checkedIn().map(Micros::of).orElse(NO_TIME);
        this.checkInDeadline = reservation.checkInDeadline().map(Micros::of).orElse(NO_TIME);
    }

    /** Converts a reservation that is not in the state yet to the compact form. */
    public static LiveReservation of(Reservation reservation) {
        return new LiveReservation(
                reservation, reservation.user(), reservation.seat(), false, UnaryOperator.identity());
    }

    public boolean hasId(ReservationId other) {
        return id == other.value();
    }

    /** Returns the number of the stay's first reservation. */
    public int stayNumber() {
        return details.origin().map(first -> first.id().value()).orElse(id);
    }

    public SeatId seat() {
        return seat;
    }

    public long start() {
        return start;
    }

    public long end() {
        return end;
    }

    /** Returns the start of the time that counts towards quotas; see {@link Reservation#countedSlot}. */
    public long countedStart() {
        return details.countedFrom().isEmpty()
                ? start
                : Math.clamp(Micros.of(details.countedFrom().get()), start, end);
    }

    boolean isCheckedInEarly() {
        return status() == Reservation.Status.CHECKED_IN && checkedInMicros != NO_TIME && checkedInMicros < start;
    }

    /** Returns whether the daily, weekly, monthly and term limits ignore this reservation. */
    public boolean isUncounted() {
        return details.uncounted();
    }

    public Reservation.Status status() {
        return STATUSES[status];
    }

    Party party() {
        return details.party();
    }

    public boolean overlaps(long otherStart, long otherEnd) {
        return start < otherEnd && otherStart < end;
    }

    Slot slot() {
        return new Slot(Micros.toInstant(start), Micros.toInstant(end));
    }

    public Reservation toReservation() {
        Slot slot = slot();
        return new Reservation(
                new ReservationId(id),
                user,
                seat,
                slot,
                status(),
                Micros.toInstant(createdMicros),
                toOptionalInstant(checkedInMicros),
                toOptionalInstant(checkInDeadline),
                allDetails());
    }

    ReservationSummary toSummary() {
        int series = details.series().isPresent() ? details.series().get().value() : 0;
        String source = sourceId != null
                ? sourceId
                : details.source().map(ImportSource::id).orElse(null);
        return new ReservationSummary(
                id,
                user.value(),
                seat.value(),
                series,
                source == null ? 0 : ReservationSummary.hashOfSource(source),
                status(),
                details.stay().continued(),
                !party().guests().isEmpty(),
                start,
                end);
    }

    private ReservationDetails allDetails() {
        return sourceId == null
                ? details
                : details.withSource(Optional.of(new ImportSource(sourceId, toOptionalInstant(end))));
    }

    private static Optional<Instant> toOptionalInstant(long moment) {
        return moment == NO_TIME ? Optional.empty() : Optional.of(Micros.toInstant(moment));
    }

    /**
     * Returns the time, in microseconds, from which somebody must act to keep the reservation. This is normally its
     * start, when the user must check in.
     *
     * <p>A pending reservation also needs action from {@code graceMicros} before its confirmation or approval deadline,
     * so the earlier of the two times is returned. During a break the result is 0, because the user's return is already
     * awaited.
     */
    long actionNeededSince(long graceMicros) {
        if (status() != Reservation.Status.CONFIRMED) {
            return 0;
        }
        Optional<Instant> pendingUntil = party().deadline();
        return pendingUntil.isEmpty() ? start : Math.min(start, Micros.of(pendingUntil.get()) - graceMicros);
    }

    /** Returns whether the user has yet to check in or to return from a break. */
    boolean isAwaitingUser() {
        return status() == Reservation.Status.CONFIRMED
                || status() == Reservation.Status.CHECKED_IN && checkInDeadline != NO_TIME;
    }

    /** Returns the reservation's next deadline, in microseconds. */
    long nextDeadline(long graceMicros) {
        if (isUserInside
                || details.noCheckIn()
                        && status() == Reservation.Status.CONFIRMED
                        && party().deadline().isEmpty()) {
            return start;
        }
        if (status() == Reservation.Status.CHECKED_IN) {
            return checkInDeadline == NO_TIME ? end : Math.min(checkInDeadline, end);
        }
        long releaseTime = checkInDeadline == NO_TIME ? start + graceMicros : checkInDeadline;
        Optional<Instant> pendingUntil = party().deadline();
        return pendingUntil.isEmpty() ? releaseTime : Math.min(releaseTime, Micros.of(pendingUntil.get()));
    }

    void hashInto(StableHash hash) {
        hash.add(id)
                .add(user.value())
                .add(seat.value())
                .add(start)
                .add(end)
                .add(createdMicros)
                .add(checkedInMicros);
        hash.add(status().name());
        if (checkInDeadline != NO_TIME) {
            hash.add(checkInDeadline);
        }
        allDetails().hashInto(hash);
    }
}
