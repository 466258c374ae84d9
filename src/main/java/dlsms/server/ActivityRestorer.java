package dlsms.server;

import dlsms.core.backup.ActivityArchive;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.model.Cluster;
import dlsms.core.storage.FolderFiles;
import dlsms.integration.projection.ActivityImport;
import dlsms.integration.projection.Projection;
import dlsms.threads.Threads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the activity logs that restores have put into the data folder to PostgreSQL, and deletes them. It runs on its
 * own thread, on any member, and repeats a log that was interrupted.
 */
final class ActivityRestorer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ActivityRestorer.class);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final Path dataDir;
    private final Optional<Projection> projection;
    private final Supplier<Optional<Cluster>> cluster;
    private final CountDownLatch closeSignal = new CountDownLatch(1);
    private final Thread thread = Threads.named("activity-restorer").unstarted(this::run);

    ActivityRestorer(Path dataDir, Optional<Projection> projection, Supplier<Optional<Cluster>> cluster) {
        this.dataDir = dataDir;
        this.projection = projection;
        this.cluster = cluster;
    }

    void start() {
        thread.start();
    }

    private void run() {
        Duration delay = POLL_INTERVAL;
        while (sleep(delay)) {
            try {
                cluster.get()
                        .ifPresent(own -> ActivityArchive.listPending(dataDir).forEach(file -> restore(file, own)));
                delay = POLL_INTERVAL;
            } catch (CancellationException _) {
                return;
            } catch (RuntimeException e) {
                LOG.warn("event=activity-restore-failed {}", Projection.describe(e));
                delay = RETRY_INTERVAL;
            }
        }
    }

    // A log that can't be used is deleted too, because it has names that no erasure would reach.
    private void restore(Path file, Cluster own) {
        try {
            Projection target = projection.orElseThrow(
                    () -> new ActivityImport.RefusedException("this node was started without --postgres"));
            var activity = new ActivityImport(own);
            ActivityArchive.readPending(file, block -> {
                while (closeSignal.getCount() == 0 || !target.importBlock(activity, block)) {
                    if (!sleep(POLL_INTERVAL)) {
                        throw new CancellationException();
                    }
                }
            });
            LOG.info("event=activity-restored rows={}", activity.restoredRowCount());
        } catch (ActivityImport.RefusedException | CorruptDataException e) {
            LOG.error("event=activity-refused why=\"{}\"", e.getMessage());
        }
        FolderFiles.delete(file);
    }

    /** Returns false if the node is stopping. */
    private boolean sleep(Duration duration) {
        try {
            return !closeSignal.await(duration.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        closeSignal.countDown();
        try {
            thread.join(CLOSE_TIMEOUT.toMillis());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
