package dlsms.core.rules;

import dlsms.core.model.Actor;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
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

    /** @param holder empty for an unknown card, which gets the same answers as a user without a reservation */
    public static DoorAccess of(LibraryState state, SeatSchedule room, Optional<User> holder, Instant now) {
        if (isClosed(room.seat(), now)) {
            return new DoorAccess(Reason.CLOSED);
        }
        return holder.flatMap(user -> byReservation(new RuleContext(state, Actor.of(user), now), room)
                        .or(() -> byLoan(state, room.seat(), user, now))
                        .map(access -> user.details().isBlocked() ? new DoorAccess(Reason.BLOCKED) : access))
                .orElse(new DoorAccess(Reason.NOT_RESERVED));
    }

    private static boolean isClosed(Seat room, Instant now) {
        return room.maintenance()
                || room.details().retired()
                || room.details().closings().stream()
                        .anyMatch(closure -> closure.slot().contains(now));
    }

    private static Optional<DoorAccess> byReservation(RuleContext context, SeatSchedule room) {
        UserId user = context.actor().user();
        return room.endingAfter(context.now(), 1).stream()
                .filter(next -> next.status().isOpen() && isDue(context, room, next))
                .filter(due -> due.user().equals(user) || due.party().isConfirmedBy(user))
                .findFirst()
                .map(due -> forDueReservation(context, due));
    }

    private static DoorAccess forDueReservation(RuleContext context, Reservation due) {
        if (due.isPending()) {
            return new DoorAccess(Reason.PENDING);
        }
        boolean isPresent = due.status() == Reservation.Status.CHECKED_IN
                && !due.isAway()
                && PartyPresence.onMemberJoined(context, due, context.actor().user())
                        .isEmpty();
        return new DoorAccess(Reason.RESERVED, isPresent ? Optional.empty() : Optional.of(due.id()));
    }

    /** Returns whether the reservation has started, or may be checked in early while the room is open and free. */
    private static boolean isDue(RuleContext context, SeatSchedule room, Reservation next) {
        Instant now = context.now();
        Instant start = next.slot().start();
        return !now.isBefore(start)
                || !now.isBefore(BookingRuleChecks.earliestCheckIn(context, next))
                        && !isTakenByOthers(context, room, next)
                        && context.state().calendars().at(room.seat()).isOpen(now, start);
    }

    private static boolean isTakenByOthers(RuleContext context, SeatSchedule room, Reservation next) {
        var untilStart = new Slot(context.now(), next.slot().start());
        return context.state().checkedInEarly(next.seat()).contains(next)
                ? room.seat().isClosed(untilStart)
                : room.isTaken(untilStart);
    }

    private static Optional<DoorAccess> byLoan(LibraryState state, Seat room, User user, Instant now) {
        return state.loans()
                .loansOf(user.id())
                .filter(loan -> !loan.isOver(now) && loan.term().slot().contains(now))
                .flatMap(loan -> state.loans().place(loan.place()).stream())
                .filter(place -> place.seat().equals(Optional.of(room.id())))
                .findFirst()
                .map(place -> new DoorAccess(place.outOfOrder() ? Reason.CLOSED : Reason.LENT));
    }
}
