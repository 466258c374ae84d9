package dlsms.server.folder;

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
public final class DiskSpace {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

    private final Disk disk;
    private final long reserveBytes;
    private final Consumer<DiskHealth> healthListener;
    private boolean isFull;
    private boolean hasLastCheckFailed;
    private volatile long usableBytes;

    /** Reports the free disk space. */
    public interface Disk {

        long usableBytes() throws IOException;

        static Disk of(Path folder) {
            return () -> Files.getFileStore(folder).getUsableSpace();
        }
    }

    /**
     * @param healthListener receives FULL at each check while the disk is full, and GOOD once when there is space again
     */
    public DiskSpace(Disk disk, long reserveBytes, Consumer<DiskHealth> healthListener) {
        this.disk = disk;
        this.reserveBytes = reserveBytes;
        this.healthListener = healthListener;
    }

    /** Returns the free space at the last check. Thread-safe. */
    public long usableBytes() {
        return usableBytes;
    }

    /** Checks the free space. Called periodically. */
    public void checkFreeSpace() {
        try {
            usableBytes = disk.usableBytes();
            hasLastCheckFailed = false;
            updateHealth(usableBytes);
        } catch (IOException e) {
            // Only log the failure. If the disk is broken, the next write fails and is handled there.
            if (!hasLastCheckFailed) {
                LOG.warn("event=disk-space-unknown why=\"{}\"", e.toString());
            }
            hasLastCheckFailed = true;
        }
    }

    // Updates the disk's health. Uses two thresholds (hysteresis), so that the node doesn't flap between refusing and
    // accepting writes.
    private void updateHealth(long freeBytes) {
        if (freeBytes < reserveBytes) {
            if (!isFull) {
                LOG.warn("event=disk-full usable={} reserve={} nothing new is taken", freeBytes, reserveBytes);
            }
            isFull = true;
            healthListener.accept(DiskHealth.FULL);
        } else if (isFull && freeBytes >= 2 * reserveBytes) {
            LOG.info("event=disk-has-space usable={} reserve={}", freeBytes, reserveBytes);
            isFull = false;
            healthListener.accept(DiskHealth.GOOD);
        }
    }
}
