package dlsms.integration.auth;

import dlsms.core.seat.value.UserId;
import java.time.Instant;

/**
 * The action that one user can take with a link in a message.
 *
 * @param target number of the reservation, or of the seat that was offered
 * @param moment end of the reservation when the message was written, or when the user began to wait for a seat
 * @param until after that the link is not valid
 */
public record ActionLink(Action action, UserId user, int target, Instant moment, Instant until) {

    /** The names stand in the API. */
    public enum Action {
        /** Reserves the offered seat. */
        TAKE_SEAT('t'),
        CHECK_IN('c'),
        GIVE_BACK('g'),
        /** Prolongs the reservation by half an hour, or by a quarter. */
        STAY_LONGER('s'),
        LEAVE_WAITLIST('l'),
        ACCEPT_INVITATION('y'),
        DECLINE_INVITATION('n');

        private final char letter;

        Action(char letter) {
            this.letter = letter;
        }

        /** Stands for the action in links. */
        char letter() {
            return letter;
        }
    }
}
