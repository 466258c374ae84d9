package dlsms.core.seat;

import dlsms.core.seat.value.UserId;
import java.util.Optional;

/**
 * A person who is invited to a reservation.
 *
 * @param byMail whether the host named the mail address and not the student ID. The host is shown only that
 * @param accepted absent: the guest hasn't answered
 */
public record Guest(UserId user, boolean byMail, Optional<Boolean> accepted) {

    public static Guest invited(UserId user, boolean byMail) {
        return new Guest(user, byMail, Optional.empty());
    }

    public Guest answering(boolean accepts) {
        return new Guest(user, byMail, Optional.of(accepts));
    }

    public boolean hasConfirmed() {
        return accepted.orElse(false);
    }

    public boolean hasDeclined() {
        return !accepted.orElse(true);
    }
}
