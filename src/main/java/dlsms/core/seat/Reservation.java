package dlsms.core.seat;

import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.Optional;

/**
 * A seat is somebody's for a time.
 *
 * @param created the stamp of the entry that made it
 * @param checkedIn absent: nobody has come yet
 * @param checkInDeadline when a CONFIRMED one is released unless somebody comes; absent: {@link Policy#noShowGrace}
 *     after its start. When a CHECKED_IN one ends unless the user comes back; absent: the user is there
 */
public record Reservation(
        ReservationId id,
        UserId user,
        SeatId seat,
        Slot slot,
        Status status,
        Instant created,
        Optional<Instant> checkedIn,
        Optional<Instant> checkInDeadline,
        ReservationDetails details)
        implements StateRecord {

    @Override
    public int number() {
        return id.value();
    }

    /** CONFIRMED → CHECKED_IN → COMPLETED; CONFIRMED → NO_SHOW; CONFIRMED or CHECKED_IN → CANCELLED. */
    public enum Status {
        CONFIRMED,
        CHECKED_IN,
        COMPLETED,
        CANCELLED,
        NO_SHOW;

        /** Whether the seat is taken in the reservation's slot. */
        public boolean blocks() {
            return this != CANCELLED && this != NO_SHOW;
        }

        /** Whether somebody may still come, or is there. */
        public boolean isOpen() {
            return this == CONFIRMED || this == CHECKED_IN;
        }

        /** What time alone makes of it, see {@link Policy#dueAt}. */
        Status afterDue() {
            return switch (this) {
                case CONFIRMED -> NO_SHOW;
                case CHECKED_IN -> COMPLETED;
                case COMPLETED, CANCELLED, NO_SHOW -> this;
            };
        }
    }

    /** The same, as it stands next. */
    public Reservation with(Status next) {
        return new Reservation(id, user, seat, slot, next, created, checkedIn, checkInDeadline, details);
    }

    /** The same, with another {@code checkInDeadline}. */
    public Reservation withCheckInDeadline(Optional<Instant> moment) {
        return new Reservation(id, user, seat, slot, status, created, checkedIn, moment, details);
    }

    /** Returns a copy with other details. */
    public Reservation with(ReservationDetails other) {
        return new Reservation(id, user, seat, slot, status, created, checkedIn, checkInDeadline, other);
    }

    /** Whether the user came and has left for a while. */
    public boolean isAway() {
        return status == Status.CHECKED_IN && checkInDeadline.isPresent();
    }

    /** Whether somebody has reported that the seat is empty, and the user has yet to come back. */
    public boolean isReportedEmpty() {
        return isAway()
                && details.report()
                        .filter(ReservationDetails.EmptyReport::isOpen)
                        .isPresent();
    }

    /** The same, after the user has come back from a break or answered a report. */
    public Reservation cameBack() {
        Reservation there = withCheckInDeadline(Optional.empty());
        return details.report()
                .map(report -> there.with(details.with(new ReservationDetails.EmptyReport(report.time(), false))))
                .orElse(there);
    }

    /**
     * Whether this one, and so every reservation with a lower number, was made before that moment. An imported one
     * doesn't tell, because it was made long before it got its number.
     */
    public boolean endsSearchSince(Instant moment) {
        return !details.uncounted() && created.isBefore(moment);
    }

    public Party party() {
        return details.party();
    }

    /** Whether it waits for guests to confirm or for staff to approve. */
    public boolean isPending() {
        return status == Status.CONFIRMED && party().deadline().isPresent();
    }

    /** The same, where the user needs it no longer: what was not used of it is free. */
    public Reservation endedAt(Instant moment) {
        if (!moment.isAfter(slot.start())) {
            return with(Status.CANCELLED);
        }
        Instant end = moment.isBefore(slot.end()) ? moment : slot.end();
        return until(end).withCheckInDeadline(Optional.empty()).with(Status.COMPLETED);
    }

    /** What time makes of it, where it is due at {@code now}. */
    public Reservation overAt(Instant now) {
        if (!isAway()) {
            return with(isPending() ? Status.CANCELLED : status.afterDue());
        }
        return now.isBefore(slot.end()) ? endedAt(now) : endedAt(slot.end());
    }

    /** The same, under another number. */
    public Reservation numbered(ReservationId number) {
        return new Reservation(number, user, seat, slot, status, created, checkedIn, checkInDeadline, details);
    }

    /** The same, with another end. */
    public Reservation until(Instant end) {
        return in(new Slot(slot.start(), end));
    }

    /** The same, at another time. */
    public Reservation in(Slot other) {
        return new Reservation(id, user, seat, other, status, created, checkedIn, checkInDeadline, details);
    }

    /** The same, before anybody came. */
    public Reservation confirmed() {
        ReservationDetails unproven = details.withProof(Optional.empty());
        return new Reservation(
                id, user, seat, slot, Status.CONFIRMED, created, Optional.empty(), checkInDeadline, unproven);
    }

    /** The same, CHECKED_IN at {@code moment}. */
    public Reservation checkedInAt(Instant moment) {
        return new Reservation(
                id, user, seat, slot, Status.CHECKED_IN, created, Optional.of(moment), Optional.empty(), details);
    }

    /** The same, CHECKED_IN at {@code moment} with that proof. */
    public Reservation checkedInAt(Instant moment, Optional<Proof> proof) {
        return checkedInAt(moment).with(details.withProof(proof));
    }
}
