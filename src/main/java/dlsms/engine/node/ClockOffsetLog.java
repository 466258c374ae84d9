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
    private boolean isOffsetExceeded;
    private boolean clocksDisagree;

    ClockOffsetLog(NodeId self) {
        this.self = self;
    }

    /** @param clockSummary describes the clocks of all nodes, for the log message */
    void logIfNeeded(ClusterClock.Status status, Supplier<String> clockSummary) {
        boolean isApart = status.agreed() == ClusterClock.AgreementState.APART;
        if (isApart != clocksDisagree) {
            clocksDisagree = isApart;
            logAgreementChange(clockSummary.get());
        }
        long limit = isOffsetExceeded ? OFFSET_MICROS_MAX / 2 : OFFSET_MICROS_MAX;
        boolean isSkewed =
                status.agreed() == ClusterClock.AgreementState.YES && Math.abs(status.offsetMicros()) > limit;
        if (isSkewed != isOffsetExceeded && !isApart) {
            isOffsetExceeded = isSkewed;
            logOffset(formatSeconds(status.offsetMicros()));
        }
    }

    private void logAgreementChange(String clockSummary) {
        if (clocksDisagree) {
            LOG.warn(
                    "event=clocks-apart node={} clocks=\"{}\" no majority of the clocks agrees, so this node takes no"
                            + " writes: let NTP (chrony, systemd-timesyncd) set them",
                    self,
                    clockSummary);
        } else {
            LOG.info("event=clocks-agree node={} clocks=\"{}\"", self, clockSummary);
        }
    }

    private void logOffset(String seconds) {
        if (isOffsetExceeded) {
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
