package dlsms.server;

import dlsms.engine.port.HeapUsage.Threshold;
import dlsms.server.exit.ExitCode;
import dlsms.threads.Threads;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Ends the process when its heap is exhausted. The serial collector throws no {@link OutOfMemoryError} while each
 * collection frees a little, so a node could stay alive for minutes without answering.
 *
 * <p>The heap also counts as exhausted when the JVM spends 90 % of five seconds collecting it while it is full. That
 * can happen while a node receives a snapshot, for which it holds the state twice.
 */
final class HeapExhaustion {

    private static final Duration WINDOW = Duration.ofSeconds(5);
    private static final int COLLECTING_PERCENT_MAX = 90;

    /** Prevents an exit after one slow collection, which a paused virtual machine can cause. */
    private static final int COLLECTIONS_MIN = 3;

    // Prepared in advance, because the logger would need memory.
    private final FileOutputStream standardError = new FileOutputStream(FileDescriptor.err);
    private final byte[] message = "dlsms: the heap is exhausted. No data is lost. Raise DLSMS_HEAP and start again.\n"
            .getBytes(StandardCharsets.UTF_8);

    // Only systemd gets the code that prevents a restart. Scripts rely on code 1 for a full heap.
    private volatile ExitCode exitCode =
            System.getenv("NOTIFY_SOCKET") == null ? ExitCode.UNEXPECTED : ExitCode.HEAP_TOO_SMALL;

    /** Notes that the state fits into the heap, so that a restart is worth trying. */
    void onStateLoaded() {
        exitCode = ExitCode.UNEXPECTED;
    }

    void startWatching() {
        Threads.named("heap-watch").start(() -> {
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos()); // lets a small node start first
            Totals start = Totals.read();
            while (true) {
                LockSupport.parkNanos(WINDOW.toNanos());
                Totals end = Totals.read();
                boolean isStalled = HeapMonitor.lastMeasurement().exceeds(Threshold.FULL) && end.isStalledSince(start);
                if (!isStalled) {
                    start = end;
                } else if (end.collections() - start.collections() >= COLLECTIONS_MIN) {
                    halt();
                }
            }
        });
    }

    /** Halts without a clean shutdown, whose threads may be dead and which would need memory. */
    synchronized void halt() {
        try {
            standardError.write(message);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Runtime.getRuntime().halt(exitCode.number());
        }
    }

    private record Totals(long elapsedMillis, long collectingMillis, long collections) {

        static Totals read() {
            long millis = 0;
            long count = 0;
            for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
                millis += collector.getCollectionTime();
                count += collector.getCollectionCount();
            }
            return new Totals(System.nanoTime() / 1_000_000, millis, count);
        }

        boolean isStalledSince(Totals start) {
            return 100 * (collectingMillis - start.collectingMillis)
                    > COLLECTING_PERCENT_MAX * (elapsedMillis - start.elapsedMillis);
        }
    }
}
