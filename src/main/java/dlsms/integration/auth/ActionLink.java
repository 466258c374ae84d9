package dlsms.integration.auth;

import dlsms.core.model.Reservation;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;

/**
 * An action that one user can perform through a link in a message.
 *
 * @param target the id of the reservation or the offered seat
 * @param targetTime for a reservation, the end time that it had when the message was written; for an offered seat, the
 *     time at which the user joined the waitlist
 * @param expiresAt the link's expiry time
 */
public record ActionLink(Action action, UserId user, int target, Instant targetTime, Instant expiresAt) {

    /** How long a link stays valid after its action is no longer possible, so that the page can explain why. */
    static final Duration GRACE_PERIOD = Duration.ofDays(1);

    /** Returns whether the link comes from an offer, so that its target is a seat. */
    public boolean isAboutWaitlist() {
        return action == Action.TAKE_SEAT || action == Action.LEAVE_WAITLIST;
    }

    /** Returns the end that the reservation or the offered period had when the message was written. */
    public Instant subjectEnd() {
        return expiresAt.minus(GRACE_PERIOD);
    }

    /**
     * Returns whether this link applies to a whole series. The link in an invitation to a series targets the first
     * reservation of a stay. The link in a message about one moved or restored date always targets a later one.
     *
     * @param reservation any reservation of the target's stay
     */
    public boolean isForSeriesOf(Reservation reservation) {
        return reservation.details().series().isPresent()
                && reservation.stayId().value() == target;
    }

    /** The kinds of action. The constants' names are part of the API. */
    public enum Action {
        /** Reserves the offered seat. */
        TAKE_SEAT('t'),
        CHECK_IN('c'),
        GIVE_BACK('g'),
        /** Extends the reservation by 30 minutes, or by 15 if 30 is not possible. */
        STAY_LONGER('s'),
        LEAVE_WAITLIST('l'),
        ACCEPT_INVITATION('y'),
        DECLINE_INVITATION('n');

        private final char letter;

        Action(char letter) {
            this.letter = letter;
        }

        /** Returns the letter that encodes this action in a link. */
        char letter() {
            return letter;
        }
    }
}
