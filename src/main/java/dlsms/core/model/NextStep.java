package dlsms.core.model;

import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Optional;

/**
 * What a user must do to keep a reservation, and what happens otherwise. It is derived from the state, and never
 * stored. Pages and messages only put it into words.
 *
 * @param from when a check-in becomes possible; present if there is a check-in to make
 * @param by the deadline. It is after the reservation's end only if a break carries over to the next reservation
 * @param proof the proof of presence that the check-in or the return needs
 */
public record NextStep(
        Kind kind, Optional<Instant> from, Optional<Instant> by, Consequence otherwise, PresenceRequirement proof) {

    public static final NextStep NOTHING = of(Kind.NOTHING, Optional.empty(), Consequence.NONE);
    public static final NextStep AUTOMATIC = of(Kind.AUTOMATIC, Optional.empty(), Consequence.NONE);

    /** The constants' names are part of the API. */
    public enum Kind {
        CHECK_IN,
        /** The user is on a break, which may have begun in the previous reservation, or the seat was reported empty. */
        RETURN,
        /** A guest has yet to answer the invitation. */
        CONFIRM,
        /** More guests must confirm. A room that also awaits approval has the kind whose deadline comes first. */
        AWAIT_GUESTS,
        AWAIT_APPROVAL,
        /** The reservation is checked in at its start without any action. */
        AUTOMATIC,
        /** The check-in carries over if the user stays at the desk. The other components apply if they don't. */
        CARRIED_OVER,
        NOTHING
    }

    /** What happens at the deadline. The constants' names are part of the API. */
    public enum Consequence {
        NONE,
        /** The rest of the reservation is released. */
        RELEASED,
        /** The reservation lasts until its end, but counts towards a suspension. */
        NO_SHOW,
        RELEASED_AND_NO_SHOW,
        CANCELLED;

        public static Consequence of(boolean isReleased, boolean isNoShow) {
            if (isReleased) {
                return isNoShow ? RELEASED_AND_NO_SHOW : RELEASED;
            }
            return isNoShow ? NO_SHOW : NONE;
        }

        public boolean isNoShow() {
            return this == NO_SHOW || this == RELEASED_AND_NO_SHOW;
        }

        public boolean releasesSeat() {
            return this == RELEASED || this == RELEASED_AND_NO_SHOW;
        }
    }

    /** Returns a step that is no check-in. */
    public static NextStep of(Kind kind, Optional<Instant> by, Consequence otherwise) {
        return new NextStep(kind, Optional.empty(), by, otherwise, PresenceRequirement.NONE);
    }

    /**
     * Converts the step of a reservation's holder to that of any user. A confirmed guest can check in for the party,
     * but a no-show counts only for the host.
     */
    public NextStep seenBy(UserId viewer, Reservation reservation) {
        if (viewer.equals(reservation.user())) {
            return this;
        }
        if (reservation.party().isConfirmedBy(viewer)) {
            return new NextStep(kind, from, by, consequenceForGuest(), proof);
        }
        if (!reservation.status().isOpen() || !reservation.party().awaitsAnswerOf(viewer)) {
            return NOTHING;
        }
        Optional<Instant> deadline =
                reservation.party().confirmBy().map(time -> Policy.DEFAULT.partyDeadline(reservation, time));
        return of(Kind.CONFIRM, deadline, deadline.isPresent() ? Consequence.CANCELLED : Consequence.NONE);
    }

    private Consequence consequenceForGuest() {
        return otherwise == Consequence.CANCELLED ? otherwise : Consequence.of(otherwise.releasesSeat(), false);
    }
}
