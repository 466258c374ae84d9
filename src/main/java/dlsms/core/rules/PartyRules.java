package dlsms.core.rules;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.Guest;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Party;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** Rules for rooms: the number of people, guests who must confirm, and approval by staff. */
final class PartyRules {

    /** The minimum time for guests to confirm. Without {@code confirm_minutes}, they have until the start. */
    private static final Duration CONFIRM_TIME_MIN = Duration.ofMinutes(15);

    private final ReservationRules reservationRules;
    private final TickRules tickRules;
    private final DeadlineExtensions deadlineExtensions;

    PartyRules(ReservationRules reservationRules, TickRules tickRules, DeadlineExtensions deadlineExtensions) {
        this.reservationRules = reservationRules;
        this.tickRules = tickRules;
        this.deadlineExtensions = deadlineExtensions;
    }

    /** Checks the number of people and the guest list. */
    static Optional<Outcome.Rejected> check(
            RuleContext context, Seat seat, SeatRequest request, PartyRequest requestedParty) {
        if (needsNoPartyChecks(context, requestedParty)) {
            return Optional.empty();
        }
        BookingRules rules = context.enforcedRules(seat, request.user());
        boolean hasPartyRules = rules.value(BookingRule.PEOPLE_MIN).orElse(1) > 1
                || rules.isEnabled(BookingRule.CONFIRMATIONS_MIN)
                || rules.isEnabled(BookingRule.APPROVAL_HOURS);
        if (!hasPartyRules && requestedParty.isAlone()) {
            return Optional.empty();
        }
        if (request.path() == BookingPath.SIT_DOWN) {
            return Optional.of(Refusal.RESERVATION_NEEDED.rejected());
        }
        long invitedCount = requestedParty.guests().stream()
                .filter(each -> !each.hasDeclined())
                .count();
        return checkGuests(context, request.user(), requestedParty)
                .or(() -> Optional.of(seat.details().people())
                        .filter(max -> !context.actor().isStaff() && requestedParty.people() > max)
                        .map(Refusal.TOO_MANY_PEOPLE::rejected))
                .or(() -> rules.value(BookingRule.CONFIRMATIONS_MIN)
                        .filter(min -> invitedCount < min)
                        .map(Refusal.TOO_FEW_GUESTS::rejected))
                .or(() -> rules.value(BookingRule.PEOPLE_MIN)
                        .filter(min -> requestedParty.people() < min)
                        .map(Refusal.TOO_FEW_PEOPLE::rejected));
    }

    /** Returns whether the user comes alone and no rules for rooms are set anywhere. */
    private static boolean needsNoPartyChecks(RuleContext context, PartyRequest requestedParty) {
        RuleBook book = context.state().rules();
        return requestedParty.isAlone()
                && !book.isSet(BookingRule.PEOPLE_MIN)
                && !book.isSet(BookingRule.CONFIRMATIONS_MIN)
                && !book.isSet(BookingRule.APPROVAL_HOURS);
    }

    private static Optional<Outcome.Rejected> checkGuests(
            RuleContext context, UserId host, PartyRequest requestedParty) {
        if (requestedParty.guests().size() > PartyRequest.GUESTS_MAX) {
            return Optional.of(Refusal.limitReached("guestsMax", PartyRequest.GUESTS_MAX));
        }
        var named = new LinkedHashSet<Guest>();
        return requestedParty.guests().stream()
                // Below level 3 a user may appear in the guest list only once.
                .map(guest -> context.has(Behaviour.GUEST_ENTRY_PER_IDENTIFIER)
                        ? guest.withoutAnswer()
                        : Guest.invited(guest.user(), false))
                .filter(guest -> guest.user().equals(host)
                        || !named.add(guest)
                        || context.state().user(guest.user()).isEmpty())
                .map(Guest::user)
                .findFirst()
                .map(guest -> Refusal.GUEST_UNKNOWN.rejected("guest", guest.toString()));
    }

    /** Adds the party and the answer to the room's question to a new reservation. */
    static Reservation withPartyAndAnswer(RuleContext context, Reservation made, PartyRequest requestedParty) {
        return withParty(context, withRoomAnswer(context, made, requestedParty), requestedParty);
    }

    /** Adds the user's answer to {@link BookingRule#ROOM_QUESTION}, if that rule is set. */
    static Reservation withRoomAnswer(RuleContext context, Reservation made, PartyRequest requestedParty) {
        boolean isAnswered = !requestedParty.roomAnswer().isEmpty()
                && !context.forSlot(made.slot())
                        .rules(made)
                        .textValue(BookingRule.ROOM_QUESTION)
                        .orElse("")
                        .isEmpty();
        return isAnswered ? made.with(made.details().withRoomAnswer(requestedParty.roomAnswer())) : made;
    }

    /** Adds the party, with the deadlines for confirmations and approval. */
    private static Reservation withParty(RuleContext context, Reservation made, PartyRequest requestedParty) {
        if (needsNoPartyChecks(context, requestedParty)) {
            return made;
        }
        List<BookingRules> dailyRules = rulesOfEachDay(context, made);
        int requiredConfirmations = dailyRules.stream()
                .mapToInt(rules -> rules.value(BookingRule.CONFIRMATIONS_MIN).orElse(0))
                .max()
                .orElse(0);
        Optional<Instant> approveBy = dailyRules.stream()
                .flatMap(rules -> rules.positiveValue(BookingRule.APPROVAL_HOURS).stream())
                .findFirst()
                .map(hours -> context.now().plus(Duration.ofHours(hours)));
        if (requestedParty.isAlone() && requiredConfirmations == 0 && approveBy.isEmpty()) {
            return made;
        }
        Party party = new Party(
                        1, List.of(), requiredConfirmations, made.party().confirmBy(), approveBy, false)
                .with(requestedParty.people(), requestedParty.guests(), confirmDeadline(context, made));
        return made.with(made.details().with(party));
    }

    /** Returns whether the rule applies to the actor and is enabled on any day of the reservation. */
    static boolean isEnabledOnAnyDay(RuleContext context, Reservation reservation, BookingRule rule) {
        return rulesOfEachDay(context, reservation).stream().anyMatch(rules -> rules.isEnabled(rule));
    }

    private static List<BookingRules> rulesOfEachDay(RuleContext context, Reservation made) {
        if (!context.has(Behaviour.PER_DAY_RULE_CHECKS) || context.actor().isStaff()) {
            return List.of(context.enforcedRules(made));
        }
        var request = new SeatRequest(BookingPath.OFFER, made.user(), made.slot());
        return BookingAttempt.of(context, context.seatOf(made), request).splitByDay().stream()
                .map(BookingAttempt::rules)
                .toList();
    }

    /** Applies the new seat's rules for guests and approval. A move by staff keeps the existing approval. */
    static Reservation applyRulesOfNewSeat(RuleContext context, Reservation target, boolean isRescheduled) {
        if (context.actor().isStaff()) {
            return isRescheduled ? withDeadlineForNewStart(context, target) : target;
        }
        Party old = target.party();
        // A move keeps the confirmation deadline. The deadline is recomputed only if it depends on the start time and
        // the reservation is rescheduled.
        boolean keepsDeadline = old.confirmBy().isPresent()
                && isEnabledOnAnyDay(context, target, BookingRule.CONFIRMATIONS_MIN)
                && (!isRescheduled || context.rules(target).has(BookingRule.CONFIRM_MINUTES));
        Optional<Instant> confirmBy = keepsDeadline ? old.confirmBy() : Optional.empty();
        var guestsOnly = new Party(old.people(), old.guests(), 0, confirmBy, Optional.empty(), false);
        Reservation moved = withParty(context, target.with(target.details().with(guestsOnly)), old.toRequest());
        Party newParty = moved.party().withPresentMembers(old.present()).withConfirmedLate(old.confirmedLate());
        return newParty.equals(moved.party())
                ? moved
                : moved.with(moved.details().with(newParty));
    }

    /** Recomputes a pending confirmation deadline that depends on the start. The rest of the party is unchanged. */
    static Reservation withDeadlineForNewStart(RuleContext context, Reservation room) {
        Party old = room.party();
        if (old.confirmBy().isEmpty()
                || !context.has(Behaviour.CONFIRM_DEADLINE_FOLLOWS_START)
                || context.rules(room).has(BookingRule.CONFIRM_MINUTES)) {
            return room;
        }
        var party = new Party(
                old.people(),
                old.guests(),
                old.confirmationsNeeded(),
                Optional.of(confirmDeadline(context, room)),
                old.approveBy(),
                old.approved(),
                old.confirmedLate(),
                old.present(),
                old.guestLeftLast(),
                old.guestRemoval());
        return room.with(room.details().with(party));
    }

    private static Instant confirmDeadline(RuleContext context, Reservation reservation) {
        Instant earliest = context.now().plus(CONFIRM_TIME_MIN);
        Instant start = reservation.slot().start();
        return context.rules(reservation)
                .value(BookingRule.CONFIRM_MINUTES)
                .map(minutes -> context.now().plus(Duration.ofMinutes(minutes)))
                .orElse(start.isAfter(earliest) ? start : earliest);
    }

    /** Refuses to check in a room reservation that awaits confirmations or approval. Staff are exempt. */
    static Optional<Outcome.Rejected> checkNotPending(RuleContext context, Reservation reservation) {
        if (!reservation.isPending() || context.actor().isStaff()) {
            return Optional.empty();
        }
        Party party = reservation.party();
        return Optional.of(
                party.confirmBy().isPresent()
                        ? Refusal.NOT_CONFIRMED_YET.rejected(party.confirmationsNeeded())
                        : Refusal.NOT_APPROVED_YET.rejected());
    }

    /** Returns whether the actor is a confirmed guest, who may check in on behalf of the host. */
    static boolean isByGuest(RuleContext context, Reservation room) {
        return context.has(Behaviour.GUEST_CHECK_IN)
                && room.party().isConfirmedBy(context.actor().user())
                && !GuestChecks.isBlocked(context, context.actor().user());
    }

    /** Returns the reservation, marked as pending if too few of its guests have confirmed. */
    static Reservation recountConfirmations(RuleContext context, Reservation room) {
        return withGuests(context, room, room.party().guests());
    }

    /** Returns the event that declines an invitation automatically on a guest's behalf. */
    static LibraryEvent declineEvent(RuleContext context, Reservation room, UserId guest) {
        return LibraryEvent.Changed.updated(
                Cause.GUEST_DECLINED,
                room,
                withGuests(context, room, room.party().guestsWithAnswer(guest, false)));
    }

    private static Reservation withGuests(RuleContext context, Reservation room, List<Guest> guests) {
        Party party = room.party();
        return room.with(room.details().with(party.with(party.people(), guests, confirmDeadline(context, room))));
    }

    /**
     * Refuses an extension in two cases: the rules require approval and the reservation is not awaiting one, or the
     * extension reaches a day whose rules require more people.
     */
    static Optional<Outcome.Rejected> checkExtension(BookingAttempt attempt) {
        Reservation old = attempt.replacedReservation();
        boolean awaitsApproval = old.isPending() && old.party().approveBy().isPresent();
        if (!awaitsApproval
                && isEnabledOnAnyDay(
                        attempt.context(), old.withEnd(attempt.slot().end()), BookingRule.APPROVAL_HOURS)) {
            return Optional.of(Refusal.APPROVAL_NEEDED.rejected());
        }
        return attempt.checkEachDay(day -> day.slot()
                        .start()
                        .isBefore(old.slot().end())
                ? Optional.empty()
                : check(day.context(), day.seat(), day.request(), old.party().toRequest())
                        .or(() -> day.rules()
                                .value(BookingRule.CONFIRMATIONS_MIN)
                                .filter(min -> min
                                        > Math.max(
                                                old.party().confirmationsNeeded(),
                                                old.party().confirmedGuests().size()))
                                .map(Refusal.NOT_CONFIRMED_YET::rejected)));
    }

    Decision decide(RuleContext context, PartyCommand command) {
        return switch (command) {
            case PartyCommand.ChangeParty change -> changeParty(context, change);
            case PartyCommand.AnswerInvitation answer -> answerInvitation(context, answer);
            case PartyCommand.DecideApproval decide -> decideApproval(context, decide);
        };
    }

    private Decision changeParty(RuleContext context, PartyCommand.ChangeParty command) {
        var statusCheck = new ReservationRules.StatusCheck(Refusal.CANNOT_CHANGE_PARTY, status -> !status.isOpen());
        return reservationRules.checkAndChange(context, command.reservation(), statusCheck, found -> {
            List<Guest> guests = command.party().guests().stream()
                    .map(named -> withPreviousAnswer(context, found.party(), named))
                    .toList();
            var requestedParty = new PartyRequest(command.party().people(), guests);
            var request = SeatRequest.replacing(BookingPath.MOVE, found, found.slot());
            return BookingAttempt.of(context, context.seatOf(found), request)
                    .checkEachDay(day -> check(day.context(), day.seat(), day.request(), requestedParty))
                    .map(Decision::of)
                    .orElseGet(() -> updateParty(context, Cause.PARTY_CHANGED, found, requestedParty));
        });
    }

    /**
     * Returns the guest with the answer that they gave in {@code currentParty}, if any. From level 3 on, the answer is
     * kept only if the host invites the guest by the same identifier as before.
     */
    private static Guest withPreviousAnswer(RuleContext context, Party currentParty, Guest named) {
        return context.has(Behaviour.GUEST_ENTRY_PER_IDENTIFIER)
                ? currentParty.findEntry(named).orElse(named.withoutAnswer())
                : currentParty.findGuest(named.user()).orElse(named);
    }

    private Decision updateParty(RuleContext context, Cause cause, Reservation before, PartyRequest requestedParty) {
        Party party =
                before.party().with(requestedParty.people(), requestedParty.guests(), confirmDeadline(context, before));
        if (GuestChecks.withdrawsConfirmationTooLate(context, before, party)) {
            return Decision.of(Refusal.GUEST_NEEDED.rejected());
        }
        Reservation changed = before.with(before.details().with(party));
        Reservation after = before.isPending() && !changed.isPending()
                ? deadlineExtensions.extendAfterConfirmation(context, changed)
                : changed;
        return after.equals(before)
                ? Decision.of(new Outcome.Changed(before))
                : Decision.of(new Outcome.Changed(after), LibraryEvent.Changed.updated(cause, before, after));
    }

    private Decision answerInvitation(RuleContext context, PartyCommand.AnswerInvitation command) {
        UserId guest = command.guest();
        if (!context.actor().mayActFor(guest)) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        return context.state()
                .reservation(command.reservation())
                .filter(each -> each.party().findGuest(guest).isPresent())
                .map(each -> tickRules.applyDueDeadlines(context, each))
                .map(current -> current.prependEventsTo(answerIncludingSeries(context, command, current.reservation())))
                .orElseGet(() -> Decision.of(Refusal.NOT_INVITED.rejected()));
    }

    /**
     * Records the guest's answer for the named reservation and, if that succeeds, for the rest of its series where
     * possible.
     */
    private Decision answerIncludingSeries(
            RuleContext context, PartyCommand.AnswerInvitation command, Reservation named) {
        List<Reservation> confirmedRooms = new ArrayList<>();
        Decision firstDecision = answerInvitation(context, command, named, confirmedRooms);
        if (!command.wholeSeries() || firstDecision.outcome() instanceof Outcome.Rejected) {
            return firstDecision;
        }
        List<LibraryEvent> events = new ArrayList<>(firstDecision.events());
        for (TickRules.UpToDateReservation other : restOfSeries(context, named)) {
            Reservation room = other.reservation();
            if (room.party().awaitsAnswerOf(command.guest())) {
                events.addAll(other.prependEventsTo(
                                answerInvitation(context.forSlot(room.slot()), command, room, confirmedRooms))
                        .events());
            }
        }
        return new Decision(firstDecision.outcome(), List.copyOf(events));
    }

    /** Returns the series' other open reservations. Those whose deadline has passed are left to the next tick. */
    private List<TickRules.UpToDateReservation> restOfSeries(RuleContext context, Reservation named) {
        return context.state().reservationsOf(named.user()).stream()
                .filter(each -> each.isInSeriesWith(named) && !each.id().equals(named.id()))
                .map(each -> tickRules.applyDueDeadlines(context, each))
                .filter(current -> current.reservation().status().isOpen())
                .toList();
    }

    /**
     * Records the guest's answer for one room reservation.
     *
     * @param confirmedRooms the rooms that the command has confirmed so far; this method adds to the list
     */
    private Decision answerInvitation(
            RuleContext context,
            PartyCommand.AnswerInvitation command,
            Reservation room,
            List<Reservation> confirmedRooms) {
        if (!room.status().isOpen()) {
            return Decision.of(Refusal.NOT_INVITED.rejected());
        }
        UserId guest = command.guest();
        Party party = room.party();
        List<Guest> guests = party.guestsWithAnswer(guest, command.accepted());
        Cause cause = command.accepted() ? Cause.GUEST_CONFIRMED : Cause.GUEST_DECLINED;
        Optional<Outcome.Rejected> refusal =
                command.accepted() ? GuestChecks.check(context, guest, room, confirmedRooms) : Optional.empty();
        Decision decision = refusal.map(Decision::of)
                .orElseGet(() -> updateParty(context, cause, room, new PartyRequest(party.people(), guests)));
        if (decision.outcome() instanceof Outcome.Changed && command.accepted() && !party.isConfirmedBy(guest)) {
            confirmedRooms.add(room);
        }
        return decision;
    }

    private Decision decideApproval(RuleContext context, PartyCommand.DecideApproval command) {
        var statusCheck = new ReservationRules.StatusCheck(
                Refusal.NOT_AWAITING_APPROVAL, status -> status != Reservation.Status.CONFIRMED);
        return reservationRules.checkAndChange(context, command.reservation(), statusCheck, found -> {
            if (found.party().approveBy().isEmpty()) {
                return Decision.of(Refusal.NOT_AWAITING_APPROVAL.rejected(found.status()));
            }
            var partial = new PartialDecision();
            Decision firstDecision = applyApproval(context, found, command.approved(), partial);
            List<LibraryEvent> events = new ArrayList<>(firstDecision.events());
            String branch = context.seatOf(found).branch();
            List<TickRules.UpToDateReservation> others =
                    command.wholeSeries() ? restOfSeries(context, found) : List.of();
            for (TickRules.UpToDateReservation other : others) {
                Reservation room = other.reservation();
                if (room.awaitsApproval() && context.seatOf(room).branch().equals(branch)) {
                    events.addAll(other.prependEventsTo(
                                    applyApproval(context.forSlot(room.slot()), room, command.approved(), partial))
                            .events());
                }
            }
            return new Decision(firstDecision.outcome(), List.copyOf(events));
        });
    }

    private Decision applyApproval(RuleContext context, Reservation room, boolean isApproved, PartialDecision partial) {
        if (isApproved) {
            Reservation approved = deadlineExtensions.extendAfterApproval(
                    context, room.with(room.details().with(room.party().withApproval())));
            return Decision.of(
                    new Outcome.Changed(approved), LibraryEvent.Changed.updated(Cause.APPROVED, room, approved));
        }
        Reservation cancelled = room.with(Reservation.Status.CANCELLED);
        List<LibraryEvent> events = new ArrayList<>();
        events.add(LibraryEvent.Changed.updated(Cause.APPROVAL_REFUSED, room, cancelled));
        events.addAll(OfferRules.offerFreedSeat(context, room, partial));
        return new Decision(new Outcome.Changed(cancelled), List.copyOf(events));
    }
}
