package dlsms.server;

import dlsms.engine.raft.DiskHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors free disk space. The node stops accepting new data when free space drops below the reserve, and resumes at
 * twice the reserve. Not thread-safe.
 */
final class DiskSpace {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

    private final Disk disk;
    private final long reserveBytes;
    private final Consumer<DiskHealth> report;
    private boolean full;
    private boolean unknown;
    private volatile long usableBytes;

    /** Reports the free disk space. */
    interface Disk {

        long usableBytes() throws IOException;

        static Disk of(Path folder) {
            return () -> Files.getFileStore(folder).getUsableSpace();
        }
    }

    /** @param report receives FULL at each check while the disk is full, and GOOD once when there is space again */
    DiskSpace(Disk disk, long reserveBytes, Consumer<DiskHealth> report) {
        this.disk = disk;
        this.reserveBytes = reserveBytes;
        this.report = report;
    }

    /** Returns the free space at the last check. Thread-safe. */
    long usableBytes() {
        return usableBytes;
    }

    /** Checks the free space. Called periodically. */
    void checkFreeSpace() {
        try {
            usableBytes = disk.usableBytes();
            unknown = false;
            judge(usableBytes);
        } catch (IOException e) {
            // If even this query fails, the node's next write will fail too, and the error is handled there.
            if (!unknown) {
                LOG.warn("event=disk-space-unknown why=\"{}\"", e.toString());
            }
            unknown = true;
        }
    }

    // Updates the disk's health. Uses two thresholds (hysteresis), so that the node doesn't flap between refusing and
    // accepting writes.
    private void judge(long usable) {
        if (usable < reserveBytes) {
            if (!full) {
                LOG.warn("event=disk-full usable={} reserve={} nothing new is taken", usable, reserveBytes);
            }
            full = true;
            report.accept(DiskHealth.FULL);
        } else if (full && usable >= 2 * reserveBytes) {
            LOG.info("event=disk-has-space usable={} reserve={}", usable, reserveBytes);
            full = false;
            report.accept(DiskHealth.GOOD);
        }
    }
}
