package dlsms.feature.messages.links;

import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.Guest;
import dlsms.core.model.OfferResult;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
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
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.context.Decision;
import dlsms.feature.messages.links.LinkedActions.LinkedAction;
import dlsms.feature.messages.links.LinkedActions.LinkedSeat;
import dlsms.feature.messages.links.LinkedActions.State;
import dlsms.feature.reservations.PresenceProofs;
import dlsms.feature.reservations.SeatActions;
import dlsms.integration.auth.ActionLink;
import dlsms.net.gate.CallerAddress;
import dlsms.service.DryRun;
import dlsms.service.Failure;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Determines what a link in a message would do now. Reads the state, so it must run on the main loop. */
final class LinkPlanner {

    private final LibraryState state;
    private final ActionLink link;
    private final Actor actor;
    private final Instant now;
    private final CallerAddress callerAddress;

    LinkPlanner(LibraryState state, ActionLink link, User user, Instant now, CallerAddress callerAddress) {
        this.callerAddress = callerAddress;
        this.state = state;
        this.link = link;
        this.actor = new Actor(user.id(), Role.STUDENT, user.name());
        this.now = now;
    }

    /**
     * Returns what the link would do now. Returns empty if the link is about a reservation, and the state contains
     * neither that reservation nor one that continues it.
     *
     * @param pastReservation the link's reservation, if it was found in the history
     */
    Optional<LinkPlan> plan(Optional<Reservation> pastReservation) {
        return switch (link.action()) {
            case TAKE_SEAT -> Optional.of(planTakeSeat());
            case LEAVE_WAITLIST -> Optional.of(planLeaveWaitlist());
            case CHECK_IN ->
                currentReservation(
                                pastReservation,
                                Stream.concat(
                                                state.reservationsOf(link.user()).stream(),
                                                state.parties().confirmedBy(link.user()))
                                        .toList())
                        .map(this::planChange);
            case GIVE_BACK, STAY_LONGER ->
                currentReservation(pastReservation, state.reservationsOf(link.user()))
                        .map(this::planChange);
            case ACCEPT_INVITATION, DECLINE_INVITATION -> planInvitation(pastReservation);
        };
    }

    /** Returns the latest reservation of the link's stay. */
    private Optional<Reservation> currentReservation(
            Optional<Reservation> pastReservation, Collection<Reservation> ownReservations) {
        Optional<Reservation> liveReservation = state.reservation(new ReservationId(link.target()));
        return liveReservation
                .or(() -> pastReservation)
                .flatMap(linkedReservation -> linkedReservation.findLatestOfStay(ownReservations))
                .or(() -> liveReservation);
    }

    /** Plans the answer for the unanswered dates if the link is for a series that has any, or else for its own date. */
    private Optional<LinkPlan> planInvitation(Optional<Reservation> pastReservation) {
        List<Reservation> invitations = state.parties().invitationsOf(link.user());
        Optional<Reservation> current = currentReservation(pastReservation, invitations);
        return current.or(() -> pastReservation)
                .filter(link::isForSeriesOf)
                .flatMap(linkedReservation -> Stream.concat(current.stream(), invitations.stream())
                        .filter(linkedReservation::isInSeriesWith)
                        .filter(each -> each.status().isOpen() && each.party().awaitsAnswerOf(link.user()))
                        .findFirst())
                .map(unanswered -> planAnswer(unanswered, true))
                .or(() -> current.map(room -> planAnswer(room, false)));
    }

    private LinkPlan planTakeSeat() {
        var id = new SeatId(link.target());
        Optional<Seat> seat = state.seat(id);
        Optional<WaitlistEntry> entry = findWaitlistEntry();
        if (entry.isEmpty()) {
            return withoutCommand(possibleAction(seat, Optional.empty())
                    .asRefused(new Failure.Rejected(Refusal.WAITLIST_ENTRY_UNKNOWN.rejected())));
        }
        List<Slot> slots = candidateSlots(entry.get());
        var party = new PartyRequest(entry.get().people(), List.of());
        return state.reservationsOf(link.user()).stream()
                .filter(each -> each.seat().equals(id) && each.status().isOpen())
                .filter(each -> slots.getFirst().overlaps(each.slot()))
                .findFirst()
                .map(reserved -> withoutCommand(possibleAction(reserved).asDone()))
                .orElseGet(() -> planFirstPossible(
                        possibleAction(seat, Optional.of(slots.getFirst())),
                        slots.stream()
                                .map(slot -> new LibraryCommand.Reserve(link.user(), id, slot, false, party))
                                .toList()));
    }

    private Optional<WaitlistEntry> findWaitlistEntry() {
        return state.waitlistOf(link.user()).stream()
                .filter(entry -> entry.created().equals(link.targetTime()))
                .findFirst();
    }

    /**
     * Returns the slots to try, longest first. If the entry or its offer has an end time, the only slot ends then.
     * Otherwise the slots have various lengths, up to the default length of a stay.
     */
    private List<Slot> candidateSlots(WaitlistEntry entry) {
        Instant start = entry.offer()
                .map(offer -> entry.startIn(offer.slot()))
                .or(entry::desired)
                .filter(now::isBefore)
                .orElse(now);
        return entry.end()
                .or(() -> LibraryRules.offeredPeriod(state, entry, now).map(Slot::end))
                .map(Stream::of)
                .orElseGet(() -> SeatActions.candidateEnds(
                        state, new SeatId(link.target()), link.user(), start, SeatActions.DEFAULT_STAY_LENGTH))
                .map(end -> new Slot(start, end))
                .toList();
    }

    private LinkPlan planAnswer(Reservation reservation, boolean isForWholeSeries) {
        LinkedAction linkedAction = possibleAction(reservation).withWholeSeries(isForWholeSeries);
        boolean isAccepting = link.action() == ActionLink.Action.ACCEPT_INVITATION;
        return reservation
                        .party()
                        .findGuest(link.user())
                        .flatMap(Guest::accepted)
                        .equals(Optional.of(isAccepting))
                ? withoutCommand(linkedAction.asDone())
                : planFirstPossible(
                        linkedAction,
                        List.of(new PartyCommand.AnswerInvitation(
                                reservation.id(), link.user(), isAccepting, isForWholeSeries)));
    }

    /** Plans leaving the waitlist. A user who holds an offer but has not taken the seat is still on the waitlist. */
    private LinkPlan planLeaveWaitlist() {
        LinkedAction linkedAction = possibleAction(Optional.empty(), Optional.empty());
        return findWaitlistEntry()
                .filter(entry -> entry.notified().isEmpty() || entry.offer().isPresent())
                .map(entry -> planFirstPossible(linkedAction, List.of(new LibraryCommand.LeaveWaitlist(entry.id()))))
                .orElseGet(() -> withoutCommand(linkedAction.asDone()));
    }

    private LinkPlan planChange(Reservation reservation) {
        LinkedAction linkedAction = possibleAction(reservation);
        boolean isOpen = reservation.status().isOpen();
        boolean isPresent = reservation.status() == Reservation.Status.CHECKED_IN && !reservation.isAway();
        Optional<Proof> proof =
                PresenceProofs.AreaRules.of(state, reservation).flatMap(target -> target.proofByAddress(callerAddress));
        return switch (link.action()) {
            case CHECK_IN ->
                isPresent
                        ? withoutCommand(linkedAction.asDone())
                        : planFirstPossible(linkedAction, List.of(new LibraryCommand.CheckIn(reservation.id(), proof)));
            case GIVE_BACK ->
                isOpen
                        ? planFirstPossible(linkedAction, List.of(endCommand(reservation)))
                        : withoutCommand(linkedAction.asDone());
            default ->
                isOpen && reservation.slot().end().isAfter(link.targetTime())
                        ? withoutCommand(linkedAction.asDone())
                        : planFirstPossible(
                                linkedAction,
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

    private LinkedAction possibleAction(Reservation reservation) {
        return possibleAction(state.seat(reservation.seat()), Optional.of(reservation.slot()))
                .withStepOf(state, reservation, link.user());
    }

    private LinkedAction possibleAction(Optional<Seat> seat, Optional<Slot> slot) {
        return new LinkedAction(
                link.action(),
                State.POSSIBLE,
                Optional.empty(),
                seat.map(each -> LinkedSeat.of(state, each)),
                slot,
                false,
                Optional.empty(),
                false);
    }

    private LinkPlan withoutCommand(LinkedAction linkedAction) {
        return new LinkPlan(linkedAction, actor, Optional.empty());
    }

    private LinkPlan planFirstPossible(LinkedAction linkedAction, List<? extends LibraryCommand> commands) {
        DryRun dryRun = DryRun.firstAccepted(state, actor, now, commands);
        if (dryRun.refusal().isPresent()) {
            return withoutCommand(linkedAction.asRefused(dryRun.refusal().get()));
        }
        Decision decision = dryRun.decision().orElseThrow();
        LinkedAction planned = linkedAction.withPenalty(countsAsNoShow(decision));
        Optional<Slot> slot = linkedAction.slot();
        if (dryRun.command() instanceof LibraryCommand.Reserve reserve) {
            planned = planned.withStepAfter(state, decision.outcome(), link.user());
            slot = switch (LibraryRules.resultOfAccepting(state, actor, now, reserve)) {
                case OfferResult.NewReservation created -> Optional.of(created.period());
                case OfferResult.Move move -> Optional.of(move.period());
                case OfferResult.Unusable _ -> Optional.of(reserve.slot());
            };
        } else if (dryRun.command() instanceof LibraryCommand.ChangeEnd change) {
            slot = slot.map(before -> new Slot(before.start(), change.end()));
        }
        return new LinkPlan(planned.withSlot(slot), actor, Optional.of(dryRun.command()));
    }

    private static boolean countsAsNoShow(Decision decision) {
        return decision.events().stream()
                .flatMap(event -> event.recordChange().stream())
                .anyMatch(changed -> changed.cause() == Cause.NO_SHOW_COUNTED);
    }
}
