package dlsms.core.seat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The key or code of a loan. A code itself is never stored.
 *
 * @param name is the number on the key; it may be empty
 * @param isCode is true if the holder was told a code, which staff change afterwards
 * @param since is when the key came into this state
 * @param reminded has the times of the last reminders to bring it back
 */
public record LoanKey(State state, String name, boolean isCode, Instant since, List<Instant> reminded) {

    public static final LoanKey NONE = new LoanKey(State.NOT_GIVEN, "", false, Instant.EPOCH, List.of());

    /** The names stand on disk and in the API. */
    public enum State {
        NOT_GIVEN,
        OUT,
        RETURNED,
        LOST
    }

    public LoanKey {
        reminded = List.copyOf(reminded);
    }

    public boolean isOut() {
        return state == State.OUT;
    }

    /** Whether the holder has something that they must bring back. */
    public boolean isToBring() {
        return isOut() && !isCode;
    }

    public LoanKey in(State next, Instant now) {
        return new LoanKey(next, name, isCode, now, reminded);
    }

    public LoanKey remindedAt(Instant now) {
        int dropped = Math.max(0, reminded.size() + 1 - LoanLimits.KEY_REMINDERS_MAX);
        return new LoanKey(
                state,
                name,
                isCode,
                since,
                Stream.concat(reminded.stream().skip(dropped), Stream.of(now)).toList());
    }
}
