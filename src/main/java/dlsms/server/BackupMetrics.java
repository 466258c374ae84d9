package dlsms.server;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * Backup metrics. The backup script ({@code compose/image/backup}) leaves an empty marker file in the backup folder;
 * the file's name indicates success or failure.
 */
final class BackupMetrics {

    static final String COMPLETE = ".complete";
    static final String FAILED = ".failed";

    private BackupMetrics() {}

    /** @param folder the backup folder, or empty if this machine makes no backups */
    static void watch(MeterRegistry registry, Optional<Path> folder) {
        Gauge.builder(
                        "dlsms.backup.complete.seconds",
                        () -> folder.flatMap(BackupMetrics::completed)
                                .map(time -> (double) time.getEpochSecond())
                                .orElse(Double.NaN))
                .register(registry);
        Gauge.builder(
                        "dlsms.backup.failed",
                        () -> folder.filter(BackupMetrics::hasFailed)
                                .map(failed -> 1)
                                .orElse(0))
                .register(registry);
    }

    static boolean hasFailed(Path folder) {
        return Files.exists(folder.resolve(FAILED));
    }

    /** Returns when the last successful backup ended, if there was one. */
    static Optional<Instant> completed(Path folder) {
        try {
            return Optional.of(
                    Files.getLastModifiedTime(folder.resolve(COMPLETE)).toInstant());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
