package dlsms.integration.sheet.limits;

import java.util.concurrent.CancellationException;

/** Tracks the usage of each {@link FileLimit} while one file is read. Not thread-safe. */
public final class ReadBudget {

    private final long[] usageByLimit = new long[FileLimit.values().length];

    /** Records work. Throws if the total exceeds the limit, or if the thread has been interrupted. */
    public void consume(FileLimit limit, long amount) {
        throwIfInterrupted();
        usageByLimit[limit.ordinal()] += amount;
        limit.check(usageByLimit[limit.ordinal()]);
    }

    /** Throws a {@link CancellationException} if the thread has been interrupted. The interrupt status stays set. */
    public static void throwIfInterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("reading the file was interrupted");
        }
    }
}
