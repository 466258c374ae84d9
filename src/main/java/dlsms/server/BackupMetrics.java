package dlsms.server;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Nightly backup metrics. The backup script ({@code package/backup}) leaves an empty marker file in the backup folder;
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
                        () -> folder.map(BackupMetrics::completeSeconds).orElse(Double.NaN))
                .register(registry);
        Gauge.builder(
                        "dlsms.backup.failed",
                        () -> folder.filter(each -> Files.exists(each.resolve(FAILED)))
                                .map(failed -> 1)
                                .orElse(0))
                .register(registry);
    }

    private static double completeSeconds(Path folder) {
        try {
            return Files.getLastModifiedTime(folder.resolve(COMPLETE))
                    .toInstant()
                    .getEpochSecond();
        } catch (IOException e) {
            return Double.NaN; // no backup has completed yet
        }
    }
}
