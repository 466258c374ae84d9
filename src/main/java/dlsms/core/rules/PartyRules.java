package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Guest;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Party;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.state.RuleBook;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.UserId;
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

    private final ReservationRules reservations;
    private final TickRules ticks;
    private final FairDeadlines deadlines;

    PartyRules(ReservationRules reservations, TickRules ticks, FairDeadlines deadlines) {
        this.reservations = reservations;
        this.ticks = ticks;
        this.deadlines = deadlines;
    }

    /** Checks the number of people and the guest list. */
    static Optional<Outcome.Rejected> refused(RuleContext context, Seat seat, SeatRequest request, PartyWish wish) {
        if (isPlain(context, wish)) {
            return Optional.empty();
        }
        BookingRules rules = context.binding(seat, request.user());
        boolean needsMore = rules.value(BookingRule.PEOPLE_MIN).orElse(1) > 1
                || rules.isOn(BookingRule.CONFIRMATIONS_MIN)
                || rules.isOn(BookingRule.APPROVAL_HOURS);
        if (!needsMore && wish.isAlone()) {
            return Optional.empty();
        }
        if (request.path() == BookingPath.SIT_DOWN) {
            return Optional.of(Refusal.RESERVATION_NEEDED.rejected());
        }
        long invited =
                wish.guests().stream().filter(each -> !each.hasDeclined()).count();
        return wrongGuests(context, request.user(), wish)
                .or(() -> Optional.of(seat.details().people())
                        .filter(max -> !context.actor().staff() && wish.people() > max)
                        .map(Refusal.TOO_MANY_PEOPLE::rejected))
                .or(() -> rules.value(BookingRule.CONFIRMATIONS_MIN)
                        .filter(min -> invited < min)
                        .map(Refusal.TOO_FEW_GUESTS::rejected))
                .or(() -> rules.value(BookingRule.PEOPLE_MIN)
                        .filter(min -> wish.people() < min)
                        .map(Refusal.TOO_FEW_PEOPLE::rejected));
    }

    /** Returns whether the user comes alone and no rules for rooms are set anywhere. */
    private static boolean isPlain(RuleContext context, PartyWish wish) {
        RuleBook book = context.state().rules();
        return wish.isAlone()
                && !book.isSet(BookingRule.PEOPLE_MIN)
                && !book.isSet(BookingRule.CONFIRMATIONS_MIN)
                && !book.isSet(BookingRule.APPROVAL_HOURS);
    }

    private static Optional<Outcome.Rejected> wrongGuests(RuleContext context, UserId host, PartyWish wish) {
        if (wish.guests().size() > PartyWish.GUESTS_MAX) {
            return Optional.of(Refusal.limitReached("guestsMax", PartyWish.GUESTS_MAX));
        }
        var named = new LinkedHashSet<Guest>();
        return wish.guests().stream()
                // Below level 3 a user may have only one entry.
                .map(guest -> context.has(Behaviour.GUEST_ENTRY_PER_IDENTIFIER)
                        ? guest.unanswered()
                        : Guest.invited(guest.user(), false))
                .filter(guest -> guest.user().equals(host)
                        || !named.add(guest)
                        || context.state().user(guest.user()).isEmpty())
                .map(Guest::user)
                .findFirst()
                .map(guest -> Refusal.GUEST_UNKNOWN.rejected("guest", guest.toString()));
    }

    /** Adds the party and the answer to the room's question to a new reservation. */
    static Reservation with(RuleContext context, Reservation made, PartyWish wish) {
        return withParty(context, withRoomAnswer(context, made, wish), wish);
    }

    /** Adds the user's answer, but only where the library asks a question. */
    static Reservation withRoomAnswer(RuleContext context, Reservation made, PartyWish wish) {
        boolean isAnswered = !wish.roomAnswer().isEmpty()
                && !context.about(made.slot())
                        .rules(made)
                        .text(BookingRule.ROOM_QUESTION)
                        .orElse("")
                        .isEmpty();
        return isAnswered ? made.with(made.details().withRoomAnswer(wish.roomAnswer())) : made;
    }

    /** Adds the party, with the deadlines for confirmations and approval. */
    private static Reservation withParty(RuleContext context, Reservation made, PartyWish wish) {
        if (isPlain(context, wish)) {
            return made;
        }
        List<BookingRules> days = rulesOfEachDay(context, made);
        int needed = days.stream()
                .mapToInt(rules -> rules.value(BookingRule.CONFIRMATIONS_MIN).orElse(0))
                .max()
                .orElse(0);
        Optional<Instant> approveBy = days.stream()
                .flatMap(rules -> rules.positive(BookingRule.APPROVAL_HOURS).stream())
                .findFirst()
                .map(hours -> context.now().plus(Duration.ofHours(hours)));
        if (wish.isAlone() && needed == 0 && approveBy.isEmpty()) {
            return made;
        }
        Party party = new Party(1, List.of(), needed, made.party().confirmBy(), approveBy, false)
                .with(wish.people(), wish.guests(), confirmDeadline(context, made));
        return made.with(made.details().with(party));
    }

    /** Returns whether a rule that binds the actor is on for any day of the reservation. */
    static boolean isOnAnyDay(RuleContext context, Reservation reservation, BookingRule rule) {
        return rulesOfEachDay(context, reservation).stream().anyMatch(rules -> rules.isOn(rule));
    }

    private static List<BookingRules> rulesOfEachDay(RuleContext context, Reservation made) {
        if (!context.has(Behaviour.RULES_OF_EACH_DAY) || context.actor().staff()) {
            return List.of(context.binding(made));
        }
        var request = new SeatRequest(BookingPath.OFFER, made.user(), made.slot());
        return RuledRequest.of(context, context.seatOf(made), request).days().stream()
                .map(RuledRequest::rules)
                .toList();
    }

    /** Applies the new seat's rules for guests and approval. A move by staff keeps the existing approval. */
    static Reservation moved(RuleContext context, Reservation there, boolean inTime) {
        if (context.actor().staff()) {
            return there;
        }
        Party old = there.party();
        // Moving gives guests no more time to confirm. Only a deadline that is tied to the start moves with the start.
        boolean keepsDeadline = old.confirmBy().isPresent()
                && isOnAnyDay(context, there, BookingRule.CONFIRMATIONS_MIN)
                && (!inTime || context.rules(there).has(BookingRule.CONFIRM_MINUTES));
        Optional<Instant> confirmBy = keepsDeadline ? old.confirmBy() : Optional.empty();
        var guestsOnly = new Party(old.people(), old.guests(), 0, confirmBy, Optional.empty(), false);
        Reservation moved = withParty(context, there.with(there.details().with(guestsOnly)), old.wish());
        Party kept = moved.party().withPresent(old.present()).withConfirmedLate(old.confirmedLate());
        return kept.equals(moved.party()) ? moved : moved.with(moved.details().with(kept));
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
    static Optional<Outcome.Rejected> pending(RuleContext context, Reservation reservation) {
        if (!reservation.isPending() || context.actor().staff()) {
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

    /** Returns the room as pending, if too few of its guests have confirmed. */
    static Reservation recounted(RuleContext context, Reservation room) {
        return withGuests(context, room, room.party().guests());
    }

    /** Returns the event by which a guest declines without being asked. */
    static SeatEvent declined(RuleContext context, Reservation room, UserId guest) {
        return SeatEvent.Changed.updated(
                Cause.GUEST_DECLINED,
                room,
                withGuests(context, room, room.party().guestsWithAnswer(guest, false)));
    }

    private static Reservation withGuests(RuleContext context, Reservation room, List<Guest> guests) {
        Party party = room.party();
        return room.with(room.details().with(party.with(party.people(), guests, confirmDeadline(context, room))));
    }

    /**
     * Refuses to extend a reservation that needs approval, unless the decision is still pending, or into a day that
     * needs more people.
     */
    static Optional<Outcome.Rejected> extensionRefused(RuledRequest asked) {
        Reservation old = asked.old();
        boolean isUndecided = old.isPending() && old.party().approveBy().isPresent();
        if (!isUndecided && isOnAnyDay(asked.context(), old.until(asked.slot().end()), BookingRule.APPROVAL_HOURS)) {
            return Optional.of(Refusal.APPROVAL_NEEDED.rejected());
        }
        return asked.onEachDay(day -> day.slot().start().isBefore(old.slot().end())
                ? Optional.empty()
                : refused(day.context(), day.seat(), day.request(), old.party().wish())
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
            case PartyCommand.ChangeParty change -> change(context, change);
            case PartyCommand.AnswerInvitation answer -> answer(context, answer);
            case PartyCommand.DecideApproval decide -> approval(context, decide);
        };
    }

    private Decision change(RuleContext context, PartyCommand.ChangeParty command) {
        var wrong = new ReservationRules.WrongStatus(Refusal.CANNOT_CHANGE_PARTY, status -> !status.isOpen());
        return reservations.change(context, command.reservation(), wrong, found -> {
            List<Guest> guests = command.party().guests().stream()
                    .map(named -> withKnownAnswer(context, found.party(), named))
                    .toList();
            var wish = new PartyWish(command.party().people(), guests);
            var request = SeatRequest.insteadOf(BookingPath.MOVE, found, found.slot());
            return RuledRequest.of(context, context.seatOf(found), request)
                    .onEachDay(day -> refused(day.context(), day.seat(), day.request(), wish))
                    .map(Decision::of)
                    .orElseGet(() -> changed(context, Cause.PARTY_CHANGED, found, wish));
        });
    }

    /** Keeps a guest's answer. From level 3 on, it does not carry over to another identifier of the same user. */
    private static Guest withKnownAnswer(RuleContext context, Party known, Guest named) {
        return context.has(Behaviour.GUEST_ENTRY_PER_IDENTIFIER)
                ? known.entry(named).orElse(named.unanswered())
                : known.guest(named.user()).orElse(named);
    }

    private Decision changed(RuleContext context, Cause cause, Reservation before, PartyWish wish) {
        Party party = before.party().with(wish.people(), wish.guests(), confirmDeadline(context, before));
        if (GuestChecks.releasesNeededGuest(context, before, party)) {
            return Decision.of(Refusal.GUEST_NEEDED.rejected());
        }
        Reservation changed = before.with(before.details().with(party));
        Reservation after =
                before.isPending() && !changed.isPending() ? deadlines.confirmed(context, changed) : changed;
        return after.equals(before)
                ? Decision.of(new Outcome.Changed(before))
                : Decision.of(new Outcome.Changed(after), SeatEvent.Changed.updated(cause, before, after));
    }

    private Decision answer(RuleContext context, PartyCommand.AnswerInvitation command) {
        UserId guest = command.guest();
        if (!context.actor().mayActFor(guest)) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        return context.state()
                .reservation(command.reservation())
                .filter(each -> each.party().guest(guest).isPresent())
                .map(each -> ticks.catchUp(context, each))
                .map(current -> current.then(answerAll(context, command, current.reservation())))
                .orElseGet(() -> Decision.of(Refusal.NOT_INVITED.rejected()));
    }

    /**
     * Records the guest's answer for the named reservation and, if that succeeds, for the rest of its series where
     * possible.
     */
    private Decision answerAll(RuleContext context, PartyCommand.AnswerInvitation command, Reservation named) {
        List<Reservation> confirmed = new ArrayList<>();
        Decision first = answer(context, command, named, confirmed);
        if (!command.wholeSeries() || first.outcome() instanceof Outcome.Rejected) {
            return first;
        }
        List<SeatEvent> events = new ArrayList<>(first.events());
        for (TickRules.Current other : restOfSeries(context, named)) {
            Reservation room = other.reservation();
            if (room.party().awaitsAnswerOf(command.guest())) {
                events.addAll(other.then(answer(context.about(room.slot()), command, room, confirmed))
                        .events());
            }
        }
        return new Decision(first.outcome(), List.copyOf(events));
    }

    /** Returns the series' other open reservations. Those whose deadline has passed are left to the next tick. */
    private List<TickRules.Current> restOfSeries(RuleContext context, Reservation named) {
        return context.state().reservationsOf(named.user()).stream()
                .filter(each -> each.isInSeriesWith(named) && !each.id().equals(named.id()))
                .map(each -> ticks.catchUp(context, each))
                .filter(current -> current.reservation().status().isOpen())
                .toList();
    }

    /**
     * Records the guest's answer for one room reservation.
     *
     * @param confirmed the rooms that the command has confirmed so far; this method adds to the list
     */
    private Decision answer(
            RuleContext context, PartyCommand.AnswerInvitation command, Reservation room, List<Reservation> confirmed) {
        if (!room.status().isOpen()) {
            return Decision.of(Refusal.NOT_INVITED.rejected());
        }
        UserId guest = command.guest();
        Party party = room.party();
        List<Guest> guests = party.guestsWithAnswer(guest, command.accepted());
        Cause cause = command.accepted() ? Cause.GUEST_CONFIRMED : Cause.GUEST_DECLINED;
        Optional<Outcome.Rejected> refused =
                command.accepted() ? GuestChecks.refused(context, guest, room, confirmed) : Optional.empty();
        Decision answered = refused.map(Decision::of)
                .orElseGet(() -> changed(context, cause, room, new PartyWish(party.people(), guests)));
        if (answered.outcome() instanceof Outcome.Changed && command.accepted() && !party.isConfirmedBy(guest)) {
            confirmed.add(room);
        }
        return answered;
    }

    private Decision approval(RuleContext context, PartyCommand.DecideApproval command) {
        var wrong = new ReservationRules.WrongStatus(
                Refusal.NOT_AWAITING_APPROVAL, status -> status != Reservation.Status.CONFIRMED);
        return reservations.change(context, command.reservation(), wrong, found -> {
            if (found.party().approveBy().isEmpty()) {
                return Decision.of(Refusal.NOT_AWAITING_APPROVAL.rejected(found.status()));
            }
            var done = new DoneSoFar();
            Decision first = decided(context, found, command.approved(), done);
            List<SeatEvent> events = new ArrayList<>(first.events());
            String branch = context.seatOf(found).branch();
            List<TickRules.Current> others = command.wholeSeries() ? restOfSeries(context, found) : List.of();
            for (TickRules.Current other : others) {
                Reservation room = other.reservation();
                if (room.awaitsApproval() && context.seatOf(room).branch().equals(branch)) {
                    events.addAll(other.then(decided(context.about(room.slot()), room, command.approved(), done))
                            .events());
                }
            }
            return new Decision(first.outcome(), List.copyOf(events));
        });
    }

    private Decision decided(RuleContext context, Reservation room, boolean isApproved, DoneSoFar done) {
        if (isApproved) {
            Reservation approved = deadlines.approved(
                    context, room.with(room.details().with(room.party().withApproval())));
            return Decision.of(
                    new Outcome.Changed(approved), SeatEvent.Changed.updated(Cause.APPROVED, room, approved));
        }
        Reservation cancelled = room.with(Reservation.Status.CANCELLED);
        List<SeatEvent> events = new ArrayList<>();
        events.add(SeatEvent.Changed.updated(Cause.APPROVAL_REFUSED, room, cancelled));
        events.addAll(OfferRules.seatFreed(context, room, done));
        return new Decision(new Outcome.Changed(cancelled), List.copyOf(events));
    }
}
