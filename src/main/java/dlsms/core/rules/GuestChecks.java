package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Guest;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Party;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.UserId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that guests are free at the time of a meeting, so that the same people can't count towards several rooms. */
final class GuestChecks {

    private GuestChecks() {}

    /**
     * Returns why the guest can't confirm the invitation.
     *
     * @param confirmed the rooms that the same command has confirmed
     */
    static Optional<Outcome.Rejected> refused(
            RuleContext context, UserId guest, Reservation room, List<Reservation> confirmed) {
        return isBlocked(context, guest)
                ? Optional.of(Refusal.BLOCKED.rejected())
                : refused(context, context.seatOf(room), request(guest, room).after(confirmed));
    }

    /** Returns whether the account counts for no party, because it is blocked. */
    static boolean isBlocked(RuleContext context, UserId guest) {
        return context.has(Behaviour.BLOCKED_GUESTS_EXCLUDED)
                && context.state()
                        .user(guest)
                        .filter(user -> user.standing().blocked())
                        .isPresent();
    }

    private static SeatRequest request(UserId guest, Reservation room) {
        return new SeatRequest(BookingPath.GUEST, guest, room.slot(), Optional.of(room), List.of(), PartyWish.ALONE);
    }

    private static Optional<Outcome.Rejected> refused(RuleContext context, Seat seat, SeatRequest request) {
        // Below level 3 the rules for users did not apply to guests.
        RuleContext asker = context.has(Behaviour.RULES_BIND_GUESTS)
                ? context
                : new RuleContext(context.state(), Actor.SYSTEM, context.now());
        return Eligibility.refused(asker, seat, request);
    }

    /** Refuses a host's request if a guest who has confirmed could not confirm the new time. */
    static Optional<Outcome.Rejected> busyGuest(RuledRequest asked) {
        return asked.request().party().guests().stream()
                .filter(Guest::hasConfirmed)
                .flatMap(guest -> refused(asked.context(), asked.seat(), request(guest.user(), room(asked))).stream())
                .findFirst()
                .map(why -> why.refusal() == Refusal.GUEST_BUSY || why.refusal() == Refusal.HAS_SEAT_THEN
                        ? Refusal.GUEST_ELSEWHERE.rejected()
                        : Refusal.GUEST_OVER_LIMIT.rejected());
    }

    /**
     * Returns the room reservation with the slot to check: the whole time if quotas apply to guests, and otherwise only
     * the added time, which is all that can conflict.
     */
    private static Reservation room(RuledRequest asked) {
        return asked.request()
                .instead()
                .orElseGet(() -> ReservationRules.reservation(
                        asked.context(), asked.seat().id(), asked.request()))
                .in(asked.rules().isOn(BookingRule.LIMITS_FOR_GUESTS) ? asked.slot() : asked.added());
    }

    /** Refuses a guest who has another meeting at the same time. Below level 3 meetings of the same host are exempt. */
    static Optional<Outcome.Rejected> inAnotherRoom(RuledRequest asked) {
        SeatState state = asked.context().state();
        Stream<Reservation> hosted = state.reservationsOf(asked.user()).stream()
                .filter(each -> each.status().isOpen() && !each.party().guests().isEmpty());
        return Stream.concat(meetings(asked), hosted)
                .filter(each -> asked.context().has(Behaviour.RULES_BIND_GUESTS)
                        ? !asked.request().isSameStay(each)
                        : !each.user().equals(asked.old().user()))
                .map(Reservation::slot)
                .filter(asked.slot()::overlaps)
                .findFirst()
                .map(Refusal.GUEST_BUSY::rejected);
    }

    /** Returns the open reservations whose invitation the user has confirmed. */
    static Stream<Reservation> meetings(RuledRequest asked) {
        Stream<Reservation> confirmed = asked.context().state().parties().confirmedBy(asked.user());
        return asked.path() == BookingPath.GUEST
                ? Stream.concat(confirmed, asked.request().made().stream())
                : confirmed;
    }

    /**
     * Returns whether the change withdraws a confirmation too late. Otherwise a group could pass its guests on to
     * another room, a guest could avoid a charge, and a host could avoid a penalty by making the room pending again.
     * Staff are exempt.
     */
    static boolean releasesNeededGuest(RuleContext context, Reservation room, Party after) {
        if (!context.has(Behaviour.BINDING_GUEST_CONFIRMATIONS)
                || context.actor().staff()
                || confirmations(after) >= confirmations(room.party())) {
            return false;
        }
        boolean leavesTooFew = confirmations(after) < after.confirmationsNeeded();
        if (room.status() == Reservation.Status.CHECKED_IN) {
            return leavesTooFew || context.rules(room).isOn(BookingRule.LIMITS_FOR_GUESTS);
        }
        return leavesTooFew
                && !room.isPending()
                && context.actor().user().equals(room.user())
                && (!context.now().isBefore(room.slot().start())
                        || DeadlineRules.tooLateToCancel(context, room).isPresent());
    }

    private static long confirmations(Party party) {
        return party.guests().stream().filter(Guest::hasConfirmed).count();
    }
}
