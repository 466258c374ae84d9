package dlsms.core.model;

import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A user's reservation of a seat for a time slot.
 *
 * @param created the time stamp of the log entry that created the reservation
 * @param checkedIn the time of the check-in, if any
 * @param checkInDeadline the time by which the user must arrive or return to keep the seat. For a CONFIRMED
 *     reservation, this is the check-in deadline, and empty means the default of {@link Policy#noShowGrace} after the
 *     start. For a CHECKED_IN reservation, it is the end of the current break, and empty means that the user is not on
 *     a break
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

    /** The placeholder user for imported reservations that belong to no account. */
    public static final UserId ANONYMOUS_USER = new UserId(0);

    public boolean isAnonymous() {
        return user.equals(ANONYMOUS_USER);
    }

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

        /** Returns whether a reservation with this status occupies its seat during its slot. */
        public boolean occupiesSeat() {
            return this != CANCELLED && this != NO_SHOW;
        }

        /** Returns whether the reservation is still active: confirmed or checked in. */
        public boolean isOpen() {
            return this == CONFIRMED || this == CHECKED_IN;
        }

        /** Returns the status that follows when the deadline passes; see {@link Policy#nextDeadline}. */
        Status afterDeadline() {
            return switch (this) {
                case CONFIRMED -> NO_SHOW;
                case CHECKED_IN -> COMPLETED;
                case COMPLETED, CANCELLED, NO_SHOW -> this;
            };
        }
    }

    /** Returns a copy with a different status. The list of present members is cleared when the reservation ends. */
    public Reservation with(Status newStatus) {
        ReservationDetails newDetails = newStatus.isOpen() || party().present().isEmpty() && !party().guestLeftLast()
                ? details
                : details.with(party().withPresentMembers(List.of()).withGuestLeftLast(false));
        return new Reservation(id, user, seat, slot, newStatus, created, checkedIn, checkInDeadline, newDetails);
    }

    public Reservation withCheckInDeadline(Optional<Instant> moment) {
        return new Reservation(id, user, seat, slot, status, created, checkedIn, moment, details);
    }

    public Reservation with(ReservationDetails other) {
        return new Reservation(id, user, seat, slot, status, created, checkedIn, checkInDeadline, other);
    }

    /** Returns the id of the stay, which is the id of its first reservation. */
    public ReservationId stayId() {
        return ReservationDetails.Origin.of(this).id();
    }

    /** Returns the newest reservation in {@code others} that belongs to the same stay as this one. */
    public Optional<Reservation> findLatestOfStay(Collection<Reservation> others) {
        return others.stream()
                .filter(each -> each.stayId().equals(stayId()))
                .max(Comparator.comparing(Reservation::id));
    }

    /** Returns whether both reservations belong to one series. */
    public boolean isInSeriesWith(Reservation other) {
        return details.series().isPresent() && details.series().equals(other.details.series());
    }

    /** Returns the time from the start of the stay to the end of this reservation. */
    public Slot staySlot() {
        return details.stay().start().map(start -> new Slot(start, slot.end())).orElse(slot);
    }

    /**
     * Returns whether a later reservation continues this stay, as after a move. Usage reports count only the last
     * reservation of a stay.
     */
    public boolean isContinued() {
        return details.stay().continued();
    }

    /** Returns the start, or the time of creation if the reservation was made after its start. */
    public Instant usableFrom() {
        return created.isAfter(slot.start()) ? created : slot.start();
    }

    /**
     * Returns the part of the slot that counts towards quotas. The caller must check separately whether the reservation
     * counts at all; see {@link ReservationDetails#uncounted}.
     */
    public Slot countedSlot() {
        return details.countedFrom().map(slot::from).orElse(slot);
    }

    /**
     * Returns the period from the check-in to the reservation's start. Returns empty unless the user checked in early
     * and is still checked in.
     */
    public Optional<Slot> earlyCheckInPeriod() {
        return status == Status.CHECKED_IN
                ? checkedIn.filter(slot.start()::isAfter).map(since -> new Slot(since, slot.start()))
                : Optional.empty();
    }

    /** Returns the host and the guests who have confirmed. */
    public List<UserId> members() {
        List<UserId> guests = party().confirmedGuests();
        return guests.isEmpty()
                ? List.of(user)
                : Stream.concat(Stream.of(user), guests.stream()).toList();
    }

    /** Returns whether the user is the host, or a guest who has not declined. */
    public boolean isExpecting(UserId person) {
        return user.equals(person) || party().isConfirmedBy(person) || party().awaitsAnswerOf(person);
    }

    public boolean isCheckedInByGate() {
        return status == Status.CHECKED_IN && details.proof().equals(Optional.of(Proof.GATE));
    }

    /** Returns whether the user is on a break. */
    public boolean isAway() {
        return status == Status.CHECKED_IN && checkInDeadline.isPresent();
    }

    /** Returns whether the seat was reported as empty and the user has not returned yet. */
    public boolean isReportedEmpty() {
        return isAway()
                && details.emptyReport()
                        .filter(ReservationDetails.EmptyReport::isOpen)
                        .isPresent();
    }

    /**
     * Returns whether the rules have made the check-in automatic since this reservation was made, as staff do when
     * nobody can check in. A return from a break is then just as impossible.
     */
    public boolean isCheckInWaivedBy(BookingRules rules) {
        return !details.noCheckIn() && rules.isEnabled(BookingRule.NO_CHECK_IN);
    }

    public Reservation withGuestLeftLast(boolean isSet) {
        return party().guestLeftLast() == isSet ? this : with(details.with(party().withGuestLeftLast(isSet)));
    }

    /** Returns a copy in which the user has returned from a break or a reported absence. */
    public Reservation withBreakEnded() {
        Reservation returned = withCheckInDeadline(Optional.empty()).withoutPenaltyWaiver();
        return details.emptyReport()
                .map(report ->
                        returned.with(returned.details.with(new ReservationDetails.EmptyReport(report.time(), false))))
                .orElse(returned);
    }

    /**
     * Returns a copy without the host's exemption from a penalty for the previous break. The host is exempt if, for
     * example, a guest was the last person to leave the room.
     */
    public Reservation withoutPenaltyWaiver() {
        return party().guestRemoval()
                .map(removal -> with(details.with(party().with(removal.withHostLeft(Optional.empty())))))
                .orElse(this)
                .withGuestLeftLast(false);
    }

    /**
     * Returns whether this reservation's id was certainly assigned before {@code moment}. Ids are assigned in ascending
     * order, so in that case all lower ids were too.
     *
     * <p>An id is normally assigned at the creation time. An imported reservation, however, keeps its creation time
     * from the other system and gets its id much later. This method therefore returns false for any reservation that
     * may have been imported.
     */
    public boolean wasNumberedBefore(Instant moment) {
        return !details.uncounted() && details.source().isEmpty() && created.isBefore(moment);
    }

    /** Returns whether there is a room answer, a requested feature or a purpose, which an erasure removes. */
    public boolean hasPersonalInput() {
        return !details.roomAnswer().isEmpty()
                || !details.requestedFeatures().isEmpty()
                || !details.purpose().isEmpty();
    }

    public Reservation withoutPersonalInput() {
        return hasPersonalInput()
                ? with(details.withRoomAnswer("")
                        .withRequestedFeatures(List.of())
                        .withPurpose(""))
                : this;
    }

    public Party party() {
        return details.party();
    }

    /** Returns whether the reservation is waiting for guests to confirm or for staff to approve. */
    public boolean isPending() {
        return status == Status.CONFIRMED && party().deadline().isPresent();
    }

    /** Returns whether the reservation will be checked in at its start without any action. */
    public boolean startsAutomatically() {
        return status == Status.CONFIRMED && details.noCheckIn() && !isPending();
    }

    public boolean awaitsApproval() {
        return status == Status.CONFIRMED && party().approveBy().isPresent();
    }

    /**
     * Returns the approval deadline, until which the room stays reserved even if nobody checks in.
     *
     * <p>Returns empty if the stay was moved to this room after it had begun. Otherwise each move to a room that needs
     * approval would postpone the check-in deadline, and a user could repeat this indefinitely.
     */
    public Optional<Instant> heldForApprovalUntil() {
        return details.stay().start().isEmpty() ? party().approveBy() : Optional.empty();
    }

    /**
     * Returns the reservation in the form that reports use. A reservation that was cancelled after check-in is treated
     * as completed at the time of the cancellation.
     */
    public Reservation asCountedInReports() {
        return status == Status.CANCELLED && checkedIn.isPresent()
                ? details.stay().relinquishedAt().map(this::endedAt).orElse(this)
                : this;
    }

    /** Returns a copy that ends early at {@code moment}, freeing the unused time. */
    public Reservation endedAt(Instant moment) {
        if (!moment.isAfter(slot.start())) {
            return with(Status.CANCELLED);
        }
        Instant end = moment.isBefore(slot.end()) ? moment : slot.end();
        return withEnd(end).withCheckInDeadline(Optional.empty()).with(Status.COMPLETED);
    }

    /** Returns the reservation's state after its deadline or end has passed. */
    public Reservation applyDeadline(Instant now) {
        if (!isAway()) {
            return with(isPending() ? Status.CANCELLED : status.afterDeadline());
        }
        return now.isBefore(slot.end()) ? endedAt(now) : endedAt(slot.end());
    }

    public Reservation withId(ReservationId number) {
        return new Reservation(number, user, seat, slot, status, created, checkedIn, checkInDeadline, details);
    }

    public Reservation withEnd(Instant end) {
        return withSlot(new Slot(slot.start(), end));
    }

    public Reservation withSlot(Slot other) {
        return new Reservation(id, user, seat, other, status, created, checkedIn, checkInDeadline, details);
    }

    /** Returns a copy with the status CONFIRMED and without a check-in. */
    public Reservation asConfirmed() {
        ReservationDetails detailsWithoutProof = details.withProof(Optional.empty());
        return new Reservation(
                id,
                user,
                seat,
                slot,
                Status.CONFIRMED,
                created,
                Optional.empty(),
                checkInDeadline,
                detailsWithoutProof);
    }

    /** Returns a copy that was checked in at {@code moment}. */
    public Reservation checkedInAt(Instant moment) {
        return new Reservation(
                id, user, seat, slot, Status.CHECKED_IN, created, Optional.of(moment), Optional.empty(), details);
    }

    /** Returns a copy that was checked in at {@code moment} with the given proof of presence. */
    public Reservation checkedInAt(Instant moment, Optional<Proof> proof) {
        return checkedInAt(moment).with(details.withProof(proof));
    }
}
