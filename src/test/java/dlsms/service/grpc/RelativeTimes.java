package dlsms.service.grpc;

import dlsms.core.model.value.Times;
import dlsms.service.AdjustableClock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Formats times relative to a node's clock, as clients send them. */
public record RelativeTimes(Instant base) {

    /** Uses the node's current time, rounded down to the minute, as the base. */
    public static RelativeTimes now(AdjustableClock clock) {
        return new RelativeTimes(clock.now().truncatedTo(ChronoUnit.MINUTES));
    }

    public String inMinutes(long minutes) {
        return Times.format(base.plus(Duration.ofMinutes(minutes)));
    }

    public String inHours(long hours) {
        return inMinutes(60 * hours);
    }

    public String inDays(long days) {
        return inHours(24 * days);
    }
}
