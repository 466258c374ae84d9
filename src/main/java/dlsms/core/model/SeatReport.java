package dlsms.core.model;

import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Optional;

/**
 * An open report that a seat is occupied or broken.
 *
 * @param period from the time of the report until it expires, if it {@linkplain #isOpenEnded does}
 * @param description what is wrong, for staff and its author only; may be empty
 * @param author who wrote the description, which need not be the latest reporter. Empty if there is no description, and
 *     in records before release 1.2
 */
public record SeatReport(SeatProblem.Kind kind, Slot period, String description, Optional<UserId> author) {
    public SeatReport(SeatProblem.Kind kind, Slot period) {
        this(kind, period, "", Optional.empty());
    }

    /** Returns a report that a seat is broken, which stays open until staff end it. */
    public static SeatReport broken(Instant time) {
        return new SeatReport(SeatProblem.Kind.BROKEN, new Slot(time, SeatDetails.Closure.NO_END));
    }

    public boolean isOpenEnded() {
        return period.end().equals(SeatDetails.Closure.NO_END);
    }

    public SeatReport withDescription(String text, Optional<UserId> writer) {
        return new SeatReport(kind, period, text, writer);
    }

    public SeatReport withoutDescription() {
        return new SeatReport(kind, period);
    }

    public boolean isWrittenBy(UserId user) {
        return author.equals(Optional.of(user));
    }
}
