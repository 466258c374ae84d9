package dlsms.core.model;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The key or lock code of a loan. The code itself is never stored.
 *
 * @param name the number on the key; may be empty
 * @param isCode true if the holder was given a lock code, which staff change after the loan
 * @param since when the key entered this state
 * @param reminders the times of the most recent reminders to return the key
 */
public record LoanKey(State state, String name, boolean isCode, Instant since, List<Instant> reminders) {

    public static final LoanKey NONE = new LoanKey(State.NOT_GIVEN, "", false, Instant.EPOCH, List.of());

    /** The state of a key or lock code. The constant names are stored on disk and appear in the API. */
    public enum State {
        NOT_GIVEN,
        OUT,
        RETURNED,
        LOST
    }

    public LoanKey {
        reminders = List.copyOf(reminders);
    }

    public boolean isOut() {
        return state == State.OUT;
    }

    /** Returns whether the holder has a physical key that must be returned. */
    public boolean mustBeReturned() {
        return isOut() && !isCode;
    }

    public LoanKey withState(State next, Instant now) {
        return new LoanKey(next, name, isCode, now, reminders);
    }

    public LoanKey withoutReminders() {
        return new LoanKey(state, name, isCode, since, List.of());
    }

    public LoanKey withReminderAt(Instant now) {
        int droppedCount = Math.max(0, reminders.size() + 1 - LoanLimits.KEY_REMINDERS_MAX);
        return new LoanKey(
                state,
                name,
                isCode,
                since,
                Stream.concat(reminders.stream().skip(droppedCount), Stream.of(now))
                        .toList());
    }
}
