package dlsms.core.seat;

import dlsms.core.seat.value.UserId;
import java.util.Optional;

/**
 * A user who is invited to a reservation.
 *
 * @param byMail true if the host entered the guest's email address, false for the student ID. The host sees only the
 *     identifier that they entered
 * @param accepted the guest's answer, or empty if the guest has not answered yet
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
