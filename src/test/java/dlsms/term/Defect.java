package dlsms.term;

import dlsms.core.rules.Decision;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.DrawPriority;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.SeatNeeds;
import dlsms.core.seat.SeatPreference;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.Stay;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.WaitlistId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Faults that tests plant in the rules, one for each promise, to show that the judge finds them. */
public enum Defect {
    NONE,
    /** Gates report entries, but check nobody in. */
    DEAF_GATES,
    /** A stay that the library or a fault has ended counts like any other. */
    INTERRUPTED_STAYS_COUNT,
    /** Extensions are decided as if staff had asked. */
    UNCHECKED_EXTENSIONS,
    /** A request for any seat ignores the required features. */
    IGNORED_NEEDS,
    /** A request for any seat joins the waitlist although a seat is free. */
    NEEDLESS_WAITING,
    /** One user's lost draws are forgotten, and they always come last. */
    FORGOTTEN_LOSSES,
    /** A closure deletes a draw entry without a message. */
    VANISHING_ENTRIES,
    /** Cancellations by staff send no message. */
    SILENT_CANCELLATIONS;

    Library.Rules plantedIn(SeatRules rules) {
        return (state, actor, now, command) -> {
            Decision right = rules.decide(state, actor, now, command);
            return switch (this) {
                case NONE -> right;
                case DEAF_GATES ->
                    command instanceof PresenceCommand.PassGate pass
                                    && pass.passage().entered()
                            ? new Decision(new Outcome.Done(), List.of())
                            : right;
                case INTERRUPTED_STAYS_COUNT ->
                    changing(
                            right,
                            changed -> changed.record() instanceof Reservation one
                                            && changed.before().isPresent()
                                            && changed.after().isPresent()
                                    ? SeatEvent.Changed.updated(
                                            changed.cause(), changed.before().get(), asGivenBack(one))
                                    : changed);
                case UNCHECKED_EXTENSIONS ->
                    command instanceof SeatCommand.ChangeEnd ? rules.decide(state, Library.STAFF, now, command) : right;
                case IGNORED_NEEDS ->
                    command instanceof SeatCommand.ReserveAny any
                            ? rules.decide(state, actor, now, withoutFeatures(any))
                            : right;
                case NEEDLESS_WAITING ->
                    command instanceof SeatCommand.ReserveAny any && right.outcome() instanceof Outcome.ReservedSeveral
                            ? waiting(state, now, any.wish())
                            : right;
                case FORGOTTEN_LOSSES ->
                    command instanceof DrawCommand.ServeDraw
                                    || right.events().stream()
                                            .flatMap(event -> event.changed().stream())
                                            .anyMatch(changed -> changed.record() instanceof User)
                            ? right
                            : followedBy(right, forgottenLosses(state));
                case VANISHING_ENTRIES ->
                    command instanceof SeatCommand.ChangeSeat
                            ? followedBy(
                                    right,
                                    state.draws().entries().stream()
                                            .limit(1)
                                            .map(entry -> SeatEvent.Changed.removed(Cause.DRAW_LEFT, entry)))
                            : right;
                case SILENT_CANCELLATIONS ->
                    changing(
                            right,
                            changed -> changed.cause() == Cause.CANCELLED
                                    ? new SeatEvent.Changed(Cause.COMPLETED, changed.before(), changed.after())
                                    : changed);
            };
        };
    }

    private static Reservation asGivenBack(Reservation one) {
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

    private static Decision changing(Decision decision, UnaryOperator<SeatEvent.Changed> change) {
        return new Decision(
                decision.outcome(),
                decision.events().stream()
                        .map(event -> event instanceof SeatEvent.Changed changed ? change.apply(changed) : event)
                        .toList());
    }

    private static Decision followedBy(Decision decision, Stream<SeatEvent> more) {
        return new Decision(
                decision.outcome(),
                Stream.concat(decision.events().stream(), more).toList());
    }

    private static SeatCommand withoutFeatures(SeatCommand.ReserveAny any) {
        var place = new SeatPreference(
                Optional.empty(), any.wish().preferences().getFirst().place(), List.of(), Optional.empty());
        return new SeatCommand.ReserveAny(any.wish().with(List.of(place)), any.together(), any.orWait());
    }

    private static Decision waiting(SeatState state, Instant now, SeatWish wish) {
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
                Optional.of(new SeatNeeds(preference.features(), wish.party().people(), true)));
        return new Decision(
                new Outcome.WaitlistJoined(entry), List.of(SeatEvent.Changed.added(Cause.WAITLIST_JOINED, entry)));
    }

    private static Stream<SeatEvent> forgottenLosses(SeatState state) {
        return state.users().stream()
                .filter(user -> user.number() == 2 && user.standing().history().drawLosses() >= 0)
                .map(user -> SeatEvent.Changed.updated(
                        Cause.DRAW_LOSSES_COUNTED,
                        user,
                        user.with(user.standing().history().with(new DrawPriority(-1, 0, List.of())))));
    }
}
