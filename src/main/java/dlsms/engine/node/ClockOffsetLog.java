package dlsms.engine.node;

import dlsms.engine.raft.NodeId;
import java.util.Locale;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs once when a clock becomes wrong, and once when it is correct again. Confined to the main loop's thread. */
final class ClockOffsetLog {

    /** The offset above which a clock counts as wrong. An NTP-synchronized clock is never this far off. */
    static final long OFFSET_MICROS_MAX = 1_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(ClockOffsetLog.class);

    private final NodeId self;
    private boolean offsetExceeded;
    private boolean clocksApart;

    ClockOffsetLog(NodeId self) {
        this.self = self;
    }

    /** @param clocks describes the clocks of all nodes, for the log message */
    void logIfNeeded(ClusterClock.Status now, Supplier<String> clocks) {
        boolean isApart = now.agreed() == ClusterClock.AgreementState.APART;
        if (isApart != clocksApart) {
            clocksApart = isApart;
            logApart(clocks.get());
        }
        long limit = offsetExceeded ? OFFSET_MICROS_MAX / 2 : OFFSET_MICROS_MAX;
        boolean isSkewed = now.agreed() == ClusterClock.AgreementState.YES && Math.abs(now.offsetMicros()) > limit;
        if (isSkewed != offsetExceeded && !isApart) {
            offsetExceeded = isSkewed;
            logOffset(formatSeconds(now.offsetMicros()));
        }
    }

    private void logApart(String clocks) {
        if (clocksApart) {
            LOG.warn(
                    "event=clocks-apart node={} clocks=\"{}\" no majority of the clocks agrees, so this node takes no"
                            + " writes: let NTP (chrony, systemd-timesyncd) set them",
                    self,
                    clocks);
        } else {
            LOG.info("event=clocks-agree node={} clocks=\"{}\"", self, clocks);
        }
    }

    private void logOffset(String seconds) {
        if (offsetExceeded) {
            LOG.warn(
                    "event=clock-off node={} offset={} this machine's clock is off by so many seconds from what a"
                            + " majority's clocks say, which counts: let NTP (chrony, systemd-timesyncd) set it",
                    self,
                    seconds);
        } else {
            LOG.info("event=clock-right node={} offset={}", self, seconds);
        }
    }

    /** Formats microseconds as signed seconds. */
    static String formatSeconds(long micros) {
        return String.format(Locale.ROOT, "%+.3f", micros / 1e6);
    }
}
