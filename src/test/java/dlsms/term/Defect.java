package dlsms.term;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawPriority;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NextStep;
import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.StateRecord;
import dlsms.core.model.Stay;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.Library;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.presence.CarriedBreaks;
import dlsms.feature.messages.text.MessageContent;
import dlsms.integration.auth.ActionLink;
import dlsms.service.ReservationChange;
import dlsms.term.judge.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Faults that tests plant in the rules or texts, at least one for each promise, for the judge to find. */
public enum Defect {
    NONE,
    /** Gates report entries, but check nobody in. */
    DEAF_GATES,
    /** A stay that the library or a fault has ended counts like any other. */
    INTERRUPTED_STAYS_COUNT,
    /** A cancellation by staff is decided as if they had given no reason. */
    IGNORED_REASONS,
    /** Extensions are decided as if staff had asked. */
    UNCHECKED_EXTENSIONS,
    /** Requests for any seat are decided as if staff had asked. */
    UNCHECKED_REQUESTS,
    /** Requests for a named seat ignore turnovers. */
    IGNORED_TURNOVERS,
    /** A request for any seat ignores the required features. */
    IGNORED_NEEDS,
    /** A request for any seat joins the waitlist although a seat is free. */
    NEEDLESS_WAITING,
    /** One user's lost draws are forgotten, and they always come last. */
    FORGOTTEN_LOSSES,
    /** A closure deletes a draw entry without a message. */
    VANISHING_ENTRIES,
    /** Cancellations by staff send no message. */
    SILENT_CANCELLATIONS,
    /** Nobody is told that their desk is no longer accessible. */
    SILENT_LOSS_OF_ACCESS,
    /** Every break ends after a minute. */
    SHORT_BREAKS,
    /** Only a minute of a break carries over to the next reservation. */
    UNCARRIED_BREAKS,
    /** The end of a closure or a report frees no time. */
    UNNOTICED_REOPENINGS,
    /** An offer that is not accepted at once blocks its seat. */
    KEPT_OFFERS,
    /** A weekly quota refuses every request. */
    STRICT_QUOTAS,
    /** Confirmations and the page of an accepted offer don't mention the check-in. */
    OMITTED_STEPS,
    /** No message confirms an accepted offer. */
    UNCONFIRMED_OFFERS,
    /** The time to answer an offer runs at night too. */
    OFFERS_EXPIRE_AT_NIGHT,
    /** An offer that lasts until the morning isn't passed on before its time is over. */
    OVERLONG_NIGHT_OFFERS,
    /** Deadlines pass as if no message were queued. */
    IGNORED_MAIL_QUEUE,
    /** A closure of seats moves nobody if that takes a seat in another area. */
    NO_MOVES_TO_OTHER_AREAS;

    Library.Rules injectInto(LibraryRules rules) {
        return (state, actor, now, command) -> {
            Decision right = rules.decide(state, actor, now, command);
            return switch (this) {
                case NONE, OMITTED_STEPS, UNCONFIRMED_OFFERS -> right;
                case OFFERS_EXPIRE_AT_NIGHT -> shortenNightOffers(state, now, command, right);
                case OVERLONG_NIGHT_OFFERS ->
                    command instanceof LibraryCommand.Tick ? prolongNightOffers(state, now, right) : right;
                case IGNORED_MAIL_QUEUE ->
                    command instanceof LibraryCommand.Tick ? tickWithEmptyQueue(rules, state, now) : right;
                case DEAF_GATES ->
                    command instanceof PresenceCommand.PassGate pass
                                    && pass.passage().entered()
                            ? new Decision(new Outcome.Done(), List.of())
                            : right;
                case INTERRUPTED_STAYS_COUNT ->
                    mapChanges(
                            right,
                            changed -> changed.record() instanceof Reservation one
                                            && changed.before().isPresent()
                                            && changed.after().isPresent()
                                    ? LibraryEvent.Changed.updated(
                                            changed.cause(), changed.before().get(), asRelinquished(one))
                                    : changed);
                case IGNORED_REASONS ->
                    command instanceof LibraryCommand.Cancel
                            ? rules.decide(state, actor.withReason(""), now, command)
                            : right;
                case UNCHECKED_EXTENSIONS ->
                    command instanceof LibraryCommand.ChangeEnd
                            ? rules.decide(state, Library.STAFF, now, command)
                            : right;
                case UNCHECKED_REQUESTS ->
                    command instanceof LibraryCommand.ReserveAny
                            ? rules.decide(state, Library.STAFF, now, command)
                            : right;
                case IGNORED_TURNOVERS ->
                    right.outcome() instanceof Outcome.Rejected why && why.refusal() == Refusal.SEAT_TURNOVER
                            ? rules.decide(state, Library.STAFF, now, command)
                            : right;
                case IGNORED_NEEDS ->
                    command instanceof LibraryCommand.ReserveAny any
                            ? rules.decide(state, actor, now, withoutFeatures(any))
                            : right;
                case NEEDLESS_WAITING ->
                    command instanceof LibraryCommand.ReserveAny any
                                    && right.outcome() instanceof Outcome.ReservedSeveral
                            ? waitlistDecision(state, now, any.criteria())
                            : right;
                case FORGOTTEN_LOSSES ->
                    command instanceof DrawCommand.ServeDraw
                                    || right.events().stream()
                                            .flatMap(event -> event.recordChange().stream())
                                            .anyMatch(changed -> changed.record() instanceof User)
                            ? right
                            : followedBy(right, forgottenLosses(state));
                case VANISHING_ENTRIES ->
                    command instanceof LibraryCommand.ChangeSeat
                            ? followedBy(
                                    right,
                                    state.draws().entries().stream()
                                            .limit(1)
                                            .map(entry -> LibraryEvent.Changed.removed(Cause.DRAW_LEFT, entry)))
                            : right;
                case SILENT_LOSS_OF_ACCESS ->
                    new Decision(
                            right.outcome(),
                            right.events().stream()
                                    .filter(event -> !(event instanceof LibraryEvent.Changed changed
                                            && changed.cause() == Cause.ACCESSIBILITY_LOST))
                                    .toList());
                case SHORT_BREAKS ->
                    mapChanges(
                            right,
                            changed ->
                                    changed.cause() == Cause.WENT_AWAY && changed.record() instanceof Reservation away
                                            ? LibraryEvent.Changed.updated(
                                                    changed.cause(),
                                                    changed.before().orElseThrow(),
                                                    away.withCheckInDeadline(Optional.of(now.plusSeconds(60))))
                                            : changed);
                case UNCARRIED_BREAKS -> followedBy(right, shortenedBreaks(state, now, right));
                case UNNOTICED_REOPENINGS ->
                    mapChanges(
                            right,
                            changed -> changed.cause() == Cause.CLOSURE_ENDED
                                            || changed.cause() == Cause.SEAT_REPORT_ENDED
                                    ? LibraryEvent.Changed.updated(changed.cause(), changed.record(), changed.record())
                                    : changed);
                case KEPT_OFFERS ->
                    mapChanges(
                            right,
                            changed -> changed.cause() == Cause.OFFER_PASSED_ON
                                    ? new LibraryEvent.Changed(Cause.OFFER_ADJUSTED, changed.before(), changed.after())
                                    : changed);
                case STRICT_QUOTAS ->
                    right.outcome() instanceof Outcome.Reserved(Reservation made)
                                    && command instanceof LibraryCommand.Reserve
                                    && !actor.isStaff()
                                    && state.rules()
                                            .at(Scope.ALL, made.slot().start())
                                            .has(BookingRule.WEEK_MINUTES_MAX)
                            ? Decision.of(Refusal.WEEK_TOO_LONG.rejected(60))
                            : right;
                case NO_MOVES_TO_OTHER_AREAS ->
                    command instanceof LibraryCommand.ChangeSeat change && movesToOtherArea(state, right)
                            ? rules.decide(
                                    state,
                                    actor,
                                    now,
                                    new LibraryCommand.ChangeSeat(
                                            change.seat(),
                                            change.change(),
                                            LibraryCommand.WhenReserved.CANCEL,
                                            change.furtherSeats()))
                            : right;
                case SILENT_CANCELLATIONS ->
                    mapChanges(
                            right,
                            changed -> changed.cause() == Cause.CANCELLED && isAtDesk(state, changed.record())
                                    ? new LibraryEvent.Changed(Cause.COMPLETED, changed.before(), changed.after())
                                    : changed);
            };
        };
    }

    /** Returns whether the command's messages get lost. */
    boolean silences(Step step) {
        return this == UNCONFIRMED_OFFERS
                && step.events().stream()
                        .flatMap(event -> event.recordChange().stream())
                        .anyMatch(changed -> changed.cause() == Cause.OFFER_TAKEN);
    }

    MessageContent injectInto(MessageContent message) {
        boolean isConfirmation = switch (message.notice().kind()) {
            case RESERVED, OWN_RESERVED, DRAW_WON -> true;
            default -> false;
        };
        return this == OMITTED_STEPS && isConfirmation ? withoutStep(message) : message;
    }

    NextStep injectInto(ActionLink link, NextStep onLinkPage) {
        return this == OMITTED_STEPS && link.action() == ActionLink.Action.TAKE_SEAT ? NextStep.NOTHING : onLinkPage;
    }

    private static MessageContent withoutStep(MessageContent message) {
        return new MessageContent(
                message.id(),
                message.notice(),
                message.recipient(),
                message.location(),
                message.library(),
                message.links(),
                message.loan(),
                message.roomAnswer(),
                message.furtherDates().stream().map(Defect::withoutStep).toList(),
                NextStep.NOTHING,
                message.possibleActions(),
                message.offer(),
                message.names());
    }

    /** Offers are made after the decision, so they are changed by the command that queues their message. */
    private static Decision shortenNightOffers(
            LibraryState state, Instant now, LibraryCommand command, Decision right) {
        if (!(command instanceof MessagingCommand.QueueMessages queue)) {
            return right;
        }
        return followedBy(
                right,
                queue.messages().stream()
                        .map(QueuedMessage::notice)
                        .flatMap(notice -> state.waitlistOf(notice.user()).stream()
                                .filter(entry -> entry.notified().equals(Optional.of(notice.time()))))
                        .distinct()
                        .filter(entry -> entry.offer().flatMap(Offer::deadline).isPresent() && lastsUntilMorning(entry))
                        .map(entry -> LibraryEvent.Changed.updated(
                                Cause.OFFER_ADJUSTED,
                                entry,
                                entry.with(entry.offer()
                                        .map(offer -> offer.withUntil(now.plus(Duration.ofMinutes(10))))))));
    }

    /** No rules of a term give three hours to answer. */
    private static boolean lastsUntilMorning(WaitlistEntry entry) {
        return entry.offer()
                .orElseThrow()
                .until()
                .isAfter(entry.notified().orElseThrow().plus(Duration.ofHours(3)));
    }

    /** Replaces a tick that would pass on offers from the night. Whatever else is due is left to the next tick. */
    private static Decision prolongNightOffers(LibraryState state, Instant now, Decision tick) {
        List<LibraryEvent> events = new ArrayList<>();
        for (WaitlistEntry entry : state.waitlist().expiredOffers(now, Integer.MAX_VALUE)) {
            Offer offer = entry.offer().orElseThrow();
            if (!offer.isPassedOn() && offer.slot().end().isAfter(now) && lastsUntilMorning(entry)) {
                events.add(LibraryEvent.Changed.updated(
                        Cause.OFFER_ADJUSTED,
                        entry,
                        entry.with(Optional.of(offer.withUntil(offer.slot().end())))));
            }
        }
        return events.isEmpty() ? tick : new Decision(tick.outcome(), events);
    }

    private static Decision tickWithEmptyQueue(LibraryRules rules, LibraryState state, Instant now) {
        List<QueuedMessage> queued = List.copyOf(state.messages().all());
        List<String> ids = queued.stream().map(QueuedMessage::id).toList();
        state.messages().apply(new LibraryEvent.MessagesChanged(Optional.empty(), List.of(), ids));
        Decision decision = rules.decide(state, Actor.SYSTEM, now, new LibraryCommand.Tick());
        queued.forEach(state.messages()::restore);
        return decision;
    }

    /** The rules expect that somebody has checked in at a room whose reservation is completed. */
    private static boolean isAtDesk(LibraryState state, StateRecord record) {
        return record instanceof Reservation one
                && !state.seat(one.seat()).orElseThrow().isShared();
    }

    private static boolean movesToOtherArea(LibraryState state, Decision decision) {
        Function<Reservation, String> areaOf =
                each -> state.seat(each.seat()).orElseThrow().area();
        return ReservationChange.allIn(decision.events()).stream()
                .anyMatch(change -> change.isMove()
                        && !areaOf.apply(change.before())
                                .equals(areaOf.apply(change.after().orElseThrow())));
    }

    private static Reservation asRelinquished(Reservation one) {
        Stay stay = one.details().stay();
        boolean isTakenAway = one.details().interrupted() && one.status() == Reservation.Status.CANCELLED;
        return one.with(one.details()
                .withInterrupted(false)
                .with(
                        isTakenAway
                                ? new Stay(
                                        stay.start(),
                                        Optional.of(one.created()),
                                        Optional.of(one.slot().end()),
                                        stay.continued())
                                : stay));
    }

    private static Decision mapChanges(Decision decision, UnaryOperator<LibraryEvent.Changed> change) {
        return new Decision(
                decision.outcome(),
                decision.events().stream()
                        .map(event -> event instanceof LibraryEvent.Changed changed ? change.apply(changed) : event)
                        .toList());
    }

    private static Decision followedBy(Decision decision, Stream<LibraryEvent> more) {
        return new Decision(
                decision.outcome(),
                Stream.concat(decision.events().stream(), more).toList());
    }

    private static LibraryCommand withoutFeatures(LibraryCommand.ReserveAny any) {
        var place = new SeatPreference(
                Optional.empty(), any.criteria().preferences().getFirst().place(), List.of(), Optional.empty());
        return new LibraryCommand.ReserveAny(any.criteria().with(List.of(place)), any.together(), any.orWait());
    }

    private static Decision waitlistDecision(LibraryState state, Instant now, SeatCriteria wish) {
        SeatPreference preference = wish.preferences().getFirst();
        var entry = new WaitlistEntry(
                new WaitlistId(state.lastIds().waitlist() + 1),
                wish.user(),
                Optional.empty(),
                preference.place().branch(),
                Optional.of(wish.slot().start()),
                Optional.of(wish.slot().end()),
                now,
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.of(
                        new SeatRequirements(preference.features(), wish.party().people(), true)));
        return new Decision(
                new Outcome.WaitlistJoined(entry), List.of(LibraryEvent.Changed.added(Cause.WAITLIST_JOINED, entry)));
    }

    private static Stream<LibraryEvent> shortenedBreaks(LibraryState state, Instant now, Decision decision) {
        Optional<Instant> deadline = Optional.of(now.plusSeconds(60));
        return decision.events().stream()
                .flatMap(event -> event.recordChange().stream())
                .filter(changed -> changed.cause() == Cause.COMPLETED)
                .map(changed -> (Reservation) changed.before().orElseThrow())
                .filter(Reservation::isAway)
                .flatMap(away -> state.reservationsOf(away.user()).stream()
                        .filter(next -> next.status() == Reservation.Status.CONFIRMED
                                && next.seat().equals(away.seat())
                                && next.slot().start().equals(away.slot().end())))
                .flatMap(next ->
                        CarriedBreaks.events(next, next.checkedInAt(now).withCheckInDeadline(deadline)).stream());
    }

    private static Stream<LibraryEvent> forgottenLosses(LibraryState state) {
        return state.users().stream()
                .filter(user -> user.number() == 2 && user.details().history().drawLosses() >= 0)
                .map(user -> LibraryEvent.Changed.updated(
                        Cause.DRAW_LOSSES_COUNTED,
                        user,
                        user.with(user.details().history().with(new DrawPriority(-1, 0, List.of())))));
    }
}
