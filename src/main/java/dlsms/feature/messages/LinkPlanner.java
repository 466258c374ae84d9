package dlsms.feature.messages;

import dlsms.core.model.Actor;
import dlsms.core.model.Guest;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.feature.messages.LinkedActions.LinkedAction;
import dlsms.feature.messages.LinkedActions.LinkedSeat;
import dlsms.feature.messages.LinkedActions.State;
import dlsms.feature.reservations.PresenceProofs;
import dlsms.feature.reservations.SeatActions;
import dlsms.integration.auth.ActionLink;
import dlsms.net.gate.CallerAddress;
import dlsms.service.DryRun;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Determines what a link in a message would do now. Reads the state, so it must run on the main loop. */
final class LinkPlanner {

    private final Gateway gateway;
    private final LibraryState state;
    private final ActionLink link;
    private final Actor actor;
    private final Instant now;
    private final CallerAddress callerAddress;

    LinkPlanner(Gateway gateway, LibraryState state, ActionLink link, User user, CallerAddress callerAddress) {
        this.callerAddress = callerAddress;
        this.gateway = gateway;
        this.state = state;
        this.link = link;
        this.actor = new Actor(user.id(), Role.STUDENT, user.name());
        this.now = gateway.now();
    }

    /**
     * Returns the link's plan, or empty if no reservation of its stay is in the state.
     *
     * @param past the link's reservation, if it is known from the history
     */
    Optional<LinkPlan> plan(Optional<Reservation> past) {
        return switch (link.action()) {
            case TAKE_SEAT -> Optional.of(planTakeSeat());
            case LEAVE_WAITLIST -> Optional.of(planLeaveWaitlist());
            case CHECK_IN ->
                currentReservation(
                                past,
                                Stream.concat(
                                                state.reservationsOf(link.user()).stream(),
                                                state.parties().confirmedBy(link.user()))
                                        .toList())
                        .map(this::planChange);
            case GIVE_BACK, STAY_LONGER ->
                currentReservation(past, state.reservationsOf(link.user())).map(this::planChange);
            case ACCEPT_INVITATION, DECLINE_INVITATION -> invitation(past).map(this::planAnswer);
        };
    }

    /** Returns the latest reservation of the link's stay. */
    private Optional<Reservation> currentReservation(Optional<Reservation> past, Collection<Reservation> own) {
        Optional<Reservation> live = state.reservation(new ReservationId(link.target()));
        return live.or(() -> past).flatMap(named -> named.latestOfStay(own)).or(() -> live);
    }

    /** Returns the link's invitation or, if that is over, the next unanswered invitation of its series. */
    private Optional<Reservation> invitation(Optional<Reservation> past) {
        List<Reservation> invitations = state.parties().invitationsOf(link.user());
        Optional<Reservation> current = currentReservation(past, invitations);
        return current.filter(room -> room.status().isOpen())
                .or(() -> current.or(() -> past)
                        .flatMap(named -> invitations.stream()
                                .filter(each -> each.isInSeriesWith(named)
                                        && each.party().awaitsAnswerOf(link.user()))
                                .findFirst()))
                .or(() -> current);
    }

    private LinkPlan planTakeSeat() {
        var id = new SeatId(link.target());
        Optional<Seat> seat = state.seat(id);
        Optional<WaitlistEntry> entry = waitlistEntry();
        if (entry.isEmpty()) {
            return withoutCommand(possibleAction(seat, Optional.empty())
                    .refused(new Failure.Rejected(Refusal.WAITLIST_ENTRY_UNKNOWN.rejected())));
        }
        List<Slot> slots = candidateSlots(entry.get());
        var party = new PartyRequest(
                entry.get().requirements().map(SeatRequirements::people).orElse(1), List.of());
        return state.reservationsOf(link.user()).stream()
                .filter(each -> each.seat().equals(id) && each.status().isOpen())
                .map(Reservation::slot)
                .filter(slots.getFirst()::overlaps)
                .findFirst()
                .map(taken ->
                        withoutCommand(possibleAction(seat, Optional.of(taken)).done()))
                .orElseGet(() -> planFirstPossible(
                        possibleAction(seat, Optional.of(slots.getFirst())),
                        slots.stream()
                                .map(slot -> new LibraryCommand.Reserve(link.user(), id, slot, false, party))
                                .toList()));
    }

    private Optional<WaitlistEntry> waitlistEntry() {
        return state.waitlistOf(link.user()).stream()
                .filter(entry -> entry.created().equals(link.targetTime()))
                .findFirst();
    }

    /**
     * Returns the slots to try, longest first: the waitlist entry's own slot, or else stays of up to the default
     * length.
     */
    private List<Slot> candidateSlots(WaitlistEntry entry) {
        Instant start = entry.desired().filter(now::isBefore).orElse(now);
        return entry.end()
                .map(Stream::of)
                .orElseGet(() -> SeatActions.candidateEnds(
                        state, new SeatId(link.target()), link.user(), start, SeatActions.DEFAULT_STAY))
                .map(end -> new Slot(start, end))
                .toList();
    }

    private LinkPlan planAnswer(Reservation reservation) {
        LinkedAction linked = possibleAction(state.seat(reservation.seat()), Optional.of(reservation.slot()));
        boolean accepts = link.action() == ActionLink.Action.ACCEPT_INVITATION;
        boolean wholeSeries = reservation.details().series().isPresent()
                && reservation.party().awaitsAnswerOf(link.user());
        return reservation.party().guest(link.user()).flatMap(Guest::accepted).equals(Optional.of(accepts))
                ? withoutCommand(linked.done())
                : planFirstPossible(
                        linked,
                        List.of(new PartyCommand.AnswerInvitation(
                                reservation.id(), link.user(), accepts, wholeSeries)));
    }

    /** Plans leaving the waitlist. A user who holds an offer but has not taken the seat is still on the waitlist. */
    private LinkPlan planLeaveWaitlist() {
        LinkedAction linked = possibleAction(Optional.empty(), Optional.empty());
        return waitlistEntry()
                .filter(entry -> entry.notified().isEmpty() || entry.offer().isPresent())
                .map(entry -> planFirstPossible(linked, List.of(new LibraryCommand.LeaveWaitlist(entry.id()))))
                .orElseGet(() -> withoutCommand(linked.done()));
    }

    private LinkPlan planChange(Reservation reservation) {
        LinkedAction linked = possibleAction(state.seat(reservation.seat()), Optional.of(reservation.slot()));
        boolean isOpen = reservation.status().isOpen();
        boolean isPresent = reservation.status() == Reservation.Status.CHECKED_IN && !reservation.isAway();
        Optional<Proof> proof =
                PresenceProofs.Target.of(state, reservation).flatMap(target -> target.proofByAddress(callerAddress));
        return switch (link.action()) {
            case CHECK_IN ->
                isPresent
                        ? withoutCommand(linked.done())
                        : planFirstPossible(linked, List.of(new LibraryCommand.CheckIn(reservation.id(), proof)));
            case GIVE_BACK ->
                isOpen ? planFirstPossible(linked, List.of(endCommand(reservation))) : withoutCommand(linked.done());
            default ->
                isOpen && reservation.slot().end().isAfter(link.targetTime())
                        ? withoutCommand(linked.done())
                        : planFirstPossible(
                                linked,
                                SeatActions.candidateEnds(
                                                state,
                                                reservation.seat(),
                                                link.user(),
                                                link.targetTime(),
                                                SeatActions.DEFAULT_EXTENSION)
                                        .map(end -> new LibraryCommand.ChangeEnd(reservation.id(), end))
                                        .toList());
        };
    }

    private static LibraryCommand endCommand(Reservation reservation) {
        return reservation.status() == Reservation.Status.CONFIRMED
                ? new LibraryCommand.Cancel(reservation.id())
                : new LibraryCommand.End(reservation.id());
    }

    private LinkedAction possibleAction(Optional<Seat> seat, Optional<Slot> slot) {
        return new LinkedAction(
                link.action(), State.POSSIBLE, Optional.empty(), seat.map(each -> LinkedSeat.of(state, each)), slot);
    }

    private LinkPlan withoutCommand(LinkedAction linked) {
        return new LinkPlan(linked, actor, Optional.empty());
    }

    private LinkPlan planFirstPossible(LinkedAction linked, List<? extends LibraryCommand> commands) {
        DryRun attempt = DryRun.firstAccepted(gateway, state, actor, now, commands);
        if (attempt.refusal().isPresent()) {
            return withoutCommand(linked.refused(attempt.refusal().get()));
        }
        Optional<Slot> slot = linked.slot();
        if (attempt.command() instanceof LibraryCommand.Reserve reserve) {
            slot = Optional.of(reserve.slot());
        } else if (attempt.command() instanceof LibraryCommand.ChangeEnd change) {
            slot = slot.map(before -> new Slot(before.start(), change.end()));
        }
        var possible = new LinkedAction(linked.action(), State.POSSIBLE, Optional.empty(), linked.place(), slot);
        return new LinkPlan(possible, actor, Optional.of(attempt.command()));
    }
}
