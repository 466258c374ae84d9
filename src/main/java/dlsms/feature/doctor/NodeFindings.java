package dlsms.feature.doctor;

import dlsms.engine.node.NodeView;
import dlsms.engine.port.HeapUsage;
import dlsms.integration.projection.ProjectionStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * Turns a node's measurements into findings. Where a Prometheus alert covers the same measurement, the threshold here
 * is at least as strict as the alert's.
 */
public final class NodeFindings {

    private static final long GIBIBYTE = 1L << 30;
    private static final long FREE_BYTES_MIN = 2 * GIBIBYTE;
    private static final long CLOCK_OFFSET_MICROS_MAX = 1_000_000;
    private static final long STATE_AHEAD_MILLIS_MAX = 60_000;
    private static final Duration CERTIFICATE_VALIDITY_MIN = Duration.ofDays(14);
    private static final Duration LONG_LIVED_CERT_VALIDITY_MIN = Duration.ofDays(30);
    private static final Duration LONG_LIVED_CERT_WARN_PERIOD = Duration.ofDays(60);
    private static final Duration BACKUP_AGE_MAX = Duration.ofDays(2);
    private static final Duration PROJECTION_LAG_MAX = Duration.ofMinutes(1);

    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private NodeFindings() {}

    /** @param health as in {@link NodeView.DiskView} */
    public static Finding disk(String health, long freeBytes) {
        if (health.equals("sick")) {
            return CheckTopic.DISK.problem(
                    "A write failed or was too slow. If this recurs, replace the disk.", Remedy.REPLACE_DISK);
        }
        if (health.equals("full")) {
            return CheckTopic.DISK.problem("The disk is full, so the node accepts no writes. Free up space.");
        }
        return freeBytes < FREE_BYTES_MIN
                ? CheckTopic.DISK.problem("Only " + (freeBytes >> 20) + " MiB are free. Free up space.")
                : CheckTopic.DISK.ok(freeBytes / GIBIBYTE + " GiB are free.");
    }

    public static Finding heap(HeapUsage heap) {
        String advice = ": " + (heap.liveBytes() >> 20) + " of " + (heap.capacityBytes() >> 20)
                + " MiB are in use. Restart the node with DLSMS_HEAP=" + heap.recommendedSetting() + " or more.";
        if (heap.exceeds(HeapUsage.Threshold.FULL)) {
            return CheckTopic.MEMORY.problem("The heap is full, so new reservations and accounts are refused" + advice);
        }
        if (heap.exceeds(HeapUsage.Threshold.NO_IMPORTS)) {
            return CheckTopic.MEMORY.problem("The heap is nearly full, so large imports are refused" + advice);
        }
        return heap.exceeds(HeapUsage.Threshold.WARNING)
                ? CheckTopic.MEMORY.warning("The heap is filling up" + advice)
                : CheckTopic.MEMORY.ok("The heap has enough room.");
    }

    public static Finding clock(NodeView.ClockView clock, long stateAheadMillis) {
        if (clock.agreed().equals("apart")) {
            return CheckTopic.CLOCKS.problem("No majority of the clocks agrees. Synchronize all servers with NTP.");
        }
        if (Math.abs(clock.offsetMicros()) > CLOCK_OFFSET_MICROS_MAX) {
            return CheckTopic.CLOCKS.problem("The clock is " + Math.abs(clock.offsetMicros()) / 1_000_000
                    + (clock.offsetMicros() > 0 ? " s fast." : " s slow.") + " Synchronize it with NTP.");
        }
        if (stateAheadMillis > STATE_AHEAD_MILLIS_MAX) {
            return CheckTopic.CLOCKS.problem("The cluster's time is in the future.", Remedy.SET_TIME_BACK);
        }
        return clock.agreed().equals("yes")
                ? CheckTopic.CLOCKS.ok("The clock agrees with the cluster's time.")
                : CheckTopic.CLOCKS.warning(
                        "Too few nodes answer to compare the clocks. Start the others.", Remedy.START_NODES);
    }

    /** @param toWarning completes the sentence about the expiry to a warning that says how to renew the certificate */
    public static Finding certificate(Path file, Instant expiry, Instant now, Function<String, Finding> toWarning) {
        return certificate(file, expiry, now, toWarning, CERTIFICATE_VALIDITY_MIN, CERTIFICATE_VALIDITY_MIN);
    }

    /** Like {@link #certificate}, but warns earlier, because long-lived certificates are renewed by hand. */
    public static Finding checkLongLivedCertificate(
            Path file, Instant expiry, Instant now, Function<String, Finding> toWarning) {
        return certificate(file, expiry, now, toWarning, LONG_LIVED_CERT_WARN_PERIOD, LONG_LIVED_CERT_VALIDITY_MIN);
    }

    private static Finding certificate(
            Path file,
            Instant expiry,
            Instant now,
            Function<String, Finding> toWarning,
            Duration warningPeriod,
            Duration validityMin) {
        if (expiry.isAfter(now.plus(warningPeriod))) {
            return CheckTopic.CERTIFICATES.ok(file + " is valid until " + TIME_FORMAT.format(expiry) + ".");
        }
        String text = file + (expiry.isAfter(now) ? " expires at " : " expired at ") + TIME_FORMAT.format(expiry) + ".";
        return toWarning.apply(text).escalatedIf(!expiry.isAfter(now.plus(validityMin)));
    }

    /** Returns empty if this server has never attempted a backup. */
    public static Optional<Finding> backup(Optional<Instant> lastSuccess, boolean hasFailed, Instant now) {
        if (hasFailed) {
            return Optional.of(CheckTopic.BACKUPS.problem("The last backup failed. 'journalctl -u dlsms-backup*' or"
                    + " the log of the backup container says why."));
        }
        return lastSuccess.map(time -> {
            String text = "The last backup was made at " + TIME_FORMAT.format(time) + ".";
            return time.isAfter(now.minus(BACKUP_AGE_MAX))
                    ? CheckTopic.BACKUPS.ok(text)
                    : CheckTopic.BACKUPS.problem(
                            text + " Check that dlsms-backup.timer, the backup container or the CronJob runs.");
        });
    }

    public static Finding projection(ProjectionStatus status) {
        String advice = "Reservations are unaffected; see 'dlsms projection status'.";
        return switch (status.state()) {
            case STANDBY -> CheckTopic.POSTGRESQL.ok("On standby: only the leader writes to PostgreSQL.");
            case AWAY, REFUSED, STOPPED ->
                CheckTopic.POSTGRESQL.problem(
                        "The copy is not being updated. " + advice + " Reason: " + status.problem());
            case REBUILDING -> CheckTopic.POSTGRESQL.warning("The copy is being rebuilt. " + advice);
            case WAITING, PROJECTING ->
                status.lag().compareTo(PROJECTION_LAG_MAX) > 0
                        ? CheckTopic.POSTGRESQL.warning(
                                "The copy is " + status.lag().toSeconds() + " s behind. " + advice)
                        : CheckTopic.POSTGRESQL.ok("The copy is up to date.");
        };
    }
}
