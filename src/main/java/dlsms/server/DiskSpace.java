package dlsms.server;

import dlsms.engine.raft.DiskHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes the free disk space. Below the reserve the node accepts no new data. It continues by itself when twice the
 * reserve is free. Called by one thread.
 */
final class DiskSpace {

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

    private final Disk disk;
    private final long reserveBytes;
    private final Consumer<DiskHealth> report;
    private boolean full;
    private boolean unknown;
    private volatile long usableBytes;

    /** The source of the free disk space. */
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

    /** The result of the last check. Any thread. */
    long usableBytes() {
        return usableBytes;
    }

    /** Called periodically. */
    void look() {
        try {
            usableBytes = disk.usableBytes();
            unknown = false;
            judge(usableBytes);
        } catch (IOException e) {
            // If even this question fails, the node's next write fails too, and is handled there.
            if (!unknown) {
                LOG.warn("event=disk-space-unknown why=\"{}\"", e.toString());
            }
            unknown = true;
        }
    }

    // Between the reserve and twice the reserve nothing changes. Otherwise the node would alternate between refusing
    // and accepting.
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
