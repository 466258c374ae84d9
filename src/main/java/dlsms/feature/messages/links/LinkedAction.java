package dlsms.feature.messages.links;

import dlsms.core.model.Guest;
import dlsms.core.model.NextStep;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LibraryRules;
import dlsms.integration.auth.ActionLink;
import dlsms.service.Failure;
import dlsms.service.Problem;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The action of a link, and what is true of its subject now. The link's page only puts it into words.
 *
 * @param refused the reason, present if the state is REFUSED
 * @param place empty if the subject no longer exists, or the user may no longer see it
 * @param slot the reservation's slot after the action, or else the period for which the user waits
 * @param nextStep the user's step for the link's reservation, or for the one that accepting an offer would make
 * @param stay present if the link is about a reservation, or about an offer that has become one
 * @param waiting present if the link is about an offer or a waitlist entry
 */
public record LinkedAction(
        ActionLink.Action action,
        State state,
        Optional<Problem> refused,
        Optional<LinkedSeat> place,
        Optional<Slot> slot,
        Optional<NextStep> nextStep,
        Optional<Stay> stay,
        Optional<Waiting> waiting,
        Effects effects) {

    /** Whether a link's action can be performed. The constants' names are part of the API. */
    public enum State {
        POSSIBLE,
        DONE,
        REFUSED
    }

    /**
     * @param isChanged whether the seat or the time is no longer the one that the message named
     * @param guest present if the user is a guest
     */
    public record Stay(ReservationId id, Reservation.Status status, boolean isChanged, Optional<Guest> guest) {}

    /**
     * @param isOnWaitlist whether the user is queued or has an offer
     * @param deadline the end of an open offer, unless it lasts while the seat is free
     */
    public record Waiting(OfferState offer, boolean isOnWaitlist, Optional<Instant> deadline, boolean isHeld) {

        static final Waiting OVER = new Waiting(OfferState.NONE, false, Optional.empty(), false);
    }

    /** What has become of the offer that the message named. The constants' names are part of the API. */
    public enum OfferState {
        OPEN,
        EXPIRED,
        /** The entry has an offer of another seat. */
        REPLACED,
        NONE
    }

    /**
     * What the action does besides the obvious.
     *
     * @param isForWholeSeries whether an answer also applies to the other unanswered dates of the series
     * @param countsAsNoShow whether the action counts towards a suspension
     * @param givenUp the reservation that accepting an offer moves to the offered seat
     * @param needsApproval whether an offer that needs a sign-in, and so has no next step yet, would await approval
     */
    public record Effects(
            boolean isForWholeSeries, boolean countsAsNoShow, Optional<GivenUp> givenUp, boolean needsApproval) {

        static final Effects NONE = new Effects(false, false, Optional.empty());

        Effects(boolean isForWholeSeries, boolean countsAsNoShow, Optional<GivenUp> givenUp) {
            this(isForWholeSeries, countsAsNoShow, givenUp, false);
        }
    }

    public record GivenUp(LinkedSeat seat, Slot slot) {

        static Optional<GivenUp> of(LibraryState library, Reservation own) {
            return library.seat(own.seat()).map(seat -> new GivenUp(LinkedSeat.of(library, seat), own.slot()));
        }
    }

    /** Returns a possible action that has no reservation. */
    static LinkedAction of(ActionLink link, Optional<LinkedSeat> place, Optional<Slot> slot) {
        return new LinkedAction(
                link.action(),
                State.POSSIBLE,
                Optional.empty(),
                place,
                slot,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Effects.NONE);
    }

    /** Returns a possible action on a reservation. */
    static LinkedAction of(ActionLink link, LibraryState library, Reservation reservation, boolean isChanged) {
        Optional<LinkedSeat> place = library.seat(reservation.seat()).map(seat -> LinkedSeat.of(library, seat));
        return of(link, place, Optional.of(reservation.slot()))
                .withStepOf(library, reservation, link.user())
                .withStayOf(reservation, link.user(), isChanged);
    }

    /** Returns whether an open offer needs only what the user can give after signing in, such as a guest list. */
    public boolean needsSignIn() {
        return hasOpenOffer()
                && Stream.of(Refusal.TOO_FEW_PEOPLE, Refusal.TOO_FEW_GUESTS, Refusal.TERMS_NOT_ACCEPTED)
                        .anyMatch(this::isRefusedAs);
    }

    private boolean hasOpenOffer() {
        return waiting.filter(each -> each.offer() == OfferState.OPEN).isPresent();
    }

    boolean isRefusedAs(Refusal refusal) {
        return refused.map(Problem::reason).equals(Optional.of(refusal.name()));
    }

    LinkedAction withSlot(Optional<Slot> other) {
        return new LinkedAction(action, state, refused, place, other, nextStep, stay, waiting, effects);
    }

    LinkedAction with(Waiting other) {
        return new LinkedAction(action, state, refused, place, slot, nextStep, stay, Optional.of(other), effects);
    }

    LinkedAction with(Effects other) {
        return new LinkedAction(action, state, refused, place, slot, nextStep, stay, waiting, other);
    }

    /** Adds the step that the user has once a command has had this outcome. */
    LinkedAction withStepAfter(LibraryState library, Outcome outcome, UserId user) {
        return reservationIn(outcome)
                .map(reservation -> withStepOf(library, reservation, user))
                .orElse(this);
    }

    /** Returns what is true once the action's command has had this outcome. */
    LinkedAction after(LibraryState library, Outcome outcome, UserId user) {
        boolean isChanged = stay.filter(Stay::isChanged).isPresent();
        LinkedAction done = reservationIn(outcome)
                .map(reservation -> withStepOf(library, reservation, user).withStayOf(reservation, user, isChanged))
                .orElse(this)
                .asDone();
        boolean endsEntry = action == ActionLink.Action.LEAVE_WAITLIST || hasOpenOffer();
        return endsEntry ? done.with(Waiting.OVER) : done;
    }

    private static Optional<Reservation> reservationIn(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Reserved(Reservation made) -> Optional.of(made);
            case Outcome.CheckedIn(Reservation present) -> Optional.of(present);
            case Outcome.Cancelled(Reservation cancelled) -> Optional.of(cancelled);
            case Outcome.Changed(Reservation changed) -> Optional.of(changed);
            default -> Optional.empty();
        };
    }

    private LinkedAction withStepOf(LibraryState library, Reservation reservation, UserId user) {
        NextStep step = LibraryRules.nextStep(library, reservation).seenBy(user, reservation);
        return new LinkedAction(action, state, refused, place, slot, Optional.of(step), stay, waiting, effects);
    }

    private LinkedAction withStayOf(Reservation reservation, UserId user, boolean isChanged) {
        var current = new Stay(
                reservation.stayId(),
                reservation.status(),
                isChanged,
                reservation.party().findGuest(user));
        return new LinkedAction(action, state, refused, place, slot, nextStep, Optional.of(current), waiting, effects);
    }

    LinkedAction asDone() {
        return new LinkedAction(action, State.DONE, Optional.empty(), place, slot, nextStep, stay, waiting, effects);
    }

    LinkedAction asRefused(Outcome.Rejected why) {
        return asRefused(new Failure.Rejected(why));
    }

    /** An offer that is refused makes no reservation, so it has no next step. */
    LinkedAction asRefused(Failure why) {
        return new LinkedAction(
                action,
                State.REFUSED,
                Optional.of(Problem.of(why)),
                place,
                slot,
                stay.isPresent() ? nextStep : Optional.empty(),
                stay,
                waiting,
                new Effects(effects.isForWholeSeries(), false, Optional.empty()));
    }
}
