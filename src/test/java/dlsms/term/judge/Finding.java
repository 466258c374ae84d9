package dlsms.term.judge;

import dlsms.core.model.value.UserId;
import java.time.Instant;

/**
 * A broken promise.
 *
 * @param summary what went wrong, in the same words for every case of one kind
 * @param user the person who was wronged, or who got too much
 */
public record Finding(Promise promise, String summary, UserId user, Instant time, String details) {

    public String kind() {
        return "promise " + promise.number() + ": " + summary;
    }
}
