package dlsms.core.rules.presence;

import dlsms.core.model.Actor;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.eligibility.BookingRuleChecks;
import java.time.Instant;
import java.util.Optional;

/**
 * The decision whether a user may open a room.
 *
 * @param toCheckIn the reservation that must be checked in before the door opens
 */
public record DoorAccess(Reason reason, Optional<ReservationId> toCheckIn) {

    /** Why a door opens or stays locked. The constants' names are part of the API. */
    public enum Reason {
        RESERVED,
        LENT,
        NOT_RESERVED,
        PENDING,
        BLOCKED,
        CLOSED;

        public boolean grantsAccess() {
            return this == RESERVED || this == LENT;
        }
    }

    private DoorAccess(Reason reason) {
        this(reason, Optional.empty());
    }

    /** @param cardHolder empty for an unknown card, which gets the same answers as a user without a reservation */
    public static DoorAccess of(LibraryState state, SeatSchedule room, Optional<User> cardHolder, Instant now) {
        if (isClosed(room.seat(), now)) {
            return new DoorAccess(Reason.CLOSED);
        }
        return cardHolder
                .flatMap(user -> accessByReservation(new RuleContext(state, Actor.of(user), now), room)
                        .or(() -> accessByLoan(state, room.seat(), user, now))
                        .map(access -> user.details().isBlocked() ? new DoorAccess(Reason.BLOCKED) : access))
                .orElse(new DoorAccess(Reason.NOT_RESERVED));
    }

    private static boolean isClosed(Seat room, Instant now) {
        return room.maintenance()
                || room.details().retired()
                || room.details().closings().stream()
                        .anyMatch(closure -> closure.slot().contains(now));
    }

    private static Optional<DoorAccess> accessByReservation(RuleContext context, SeatSchedule room) {
        UserId user = context.actor().user();
        return room.reservationsEndingAfter(context.now(), 1).stream()
                .filter(reservation -> reservation.status().isOpen() && isDue(context, room, reservation))
                .filter(dueReservation -> dueReservation.user().equals(user)
                        || dueReservation.party().isConfirmedBy(user))
                .findFirst()
                .map(dueReservation -> forDueReservation(context, dueReservation));
    }

    private static DoorAccess forDueReservation(RuleContext context, Reservation dueReservation) {
        if (dueReservation.isPending()) {
            return new DoorAccess(Reason.PENDING);
        }
        boolean isPresent = dueReservation.status() == Reservation.Status.CHECKED_IN
                && !dueReservation.isAway()
                && PartyPresence.onMemberJoined(
                                context, dueReservation, context.actor().user())
                        .isEmpty();
        return new DoorAccess(Reason.RESERVED, isPresent ? Optional.empty() : Optional.of(dueReservation.id()));
    }

    /** Returns whether the reservation has started, or may be checked in early while the room is open and free. */
    private static boolean isDue(RuleContext context, SeatSchedule room, Reservation reservation) {
        Instant now = context.now();
        Instant start = reservation.slot().start();
        return !now.isBefore(start)
                || !now.isBefore(BookingRuleChecks.earliestCheckIn(context, reservation))
                        && !isTakenByOthers(context, room, reservation)
                        && context.state().calendars().at(room.seat()).isOpen(now, start);
    }

    private static boolean isTakenByOthers(RuleContext context, SeatSchedule room, Reservation reservation) {
        var untilStart = new Slot(context.now(), reservation.slot().start());
        if (!room.turnoversExcluding(reservation.user(), untilStart).isEmpty()) {
            return true;
        }
        return context.state().earlyCheckInsOf(reservation.seat()).contains(reservation)
                ? room.seat().isClosed(untilStart)
                : room.isInUse(untilStart);
    }

    private static Optional<DoorAccess> accessByLoan(LibraryState state, Seat room, User user, Instant now) {
        return state.loans()
                .loansOf(user.id())
                .filter(loan -> !loan.isOver(now) && loan.term().slot().contains(now))
                .flatMap(loan -> state.loans().place(loan.place()).stream())
                .filter(place -> place.seat().equals(Optional.of(room.id())))
                .findFirst()
                .map(place -> new DoorAccess(place.outOfOrder() ? Reason.CLOSED : Reason.LENT));
    }
}
