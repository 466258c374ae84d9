package dlsms.core.model.value;

import java.time.Duration;
import java.time.Instant;

/**
 * The passage of a library card through a gate.
 *
 * <p>An account stores only its latest passage, to keep little about people's movements. So a gate that repeats an old
 * entry can withdraw a deserved penalty.
 *
 * @param time the time by the gate's clock
 * @param number the gate's sequence number, which orders passages with the same time
 */
public record Passage(String branch, Instant time, long number, boolean entered) {

    /** How long a gate entry counts as proof of presence. A limit is needed because some gates don't report exits. */
    public static final Duration PRESENCE_DURATION_MAX = Duration.ofHours(12);

    public boolean isNewerThan(Passage other) {
        return time.equals(other.time) ? number > other.number : time.isAfter(other.time);
    }

    /** Returns whether the user is in the branch at the given time, assuming that this is their latest passage. */
    public boolean showsPresence(String atBranch, Instant moment) {
        return entered && branch.equals(atBranch) && moment.isBefore(time.plus(PRESENCE_DURATION_MAX));
    }
}
