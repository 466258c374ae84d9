package dlsms.server;

import dlsms.threads.Threads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an operator token in the data folder, so that anyone who can read the node's disk can administer the cluster.
 */
final class OperatorToken implements AutoCloseable {

    static final String FILE = "operator-token";

    /** The renewal interval, a quarter of a token's lifetime. */
    private static final Duration RENEWED_EVERY = Duration.ofHours(6);

    /** The retry interval while the cluster has no signing secret yet. */
    private static final Duration TRIED_EVERY = Duration.ofMillis(100);

    private static final Logger LOG = LoggerFactory.getLogger(OperatorToken.class);

    private final Path file;
    private final Supplier<Optional<String>> issue;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Threads.named("operator-token").factory());

    OperatorToken(Path dataFolder, Supplier<Optional<String>> issue) {
        this.file = dataFolder.resolve(FILE);
        this.issue = issue;
        // Signing the first token is slow, so do it in the background to avoid delaying startup.
        tryAfter(TRIED_EVERY);
    }

    /** Writes the token file now if it is missing, so that commands run right after READY can find it. */
    void writeIfMissing() {
        if (!Files.exists(file)) {
            tryToWrite();
        }
    }

    private void renew() {
        tryAfter(tryToWrite() ? RENEWED_EVERY : TRIED_EVERY);
    }

    private void tryAfter(Duration time) {
        thread.schedule(this::renew, time.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized boolean tryToWrite() {
        try {
            return !thread.isShutdown() && issue.get().map(this::write).orElse(false);
        } catch (RuntimeException e) {
            return failed(e);
        }
    }

    private boolean write(String token) {
        Path fresh = file.resolveSibling(FILE + ".new");
        try {
            Files.deleteIfExists(fresh);
            Files.createFile(fresh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.write(fresh, (token + "\n").getBytes(StandardCharsets.UTF_8));
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            return failed(e);
        }
        return true;
    }

    // Logs a failed write. The node works without the file, so the next attempt waits for the next renewal.
    private boolean failed(Exception why) {
        LOG.warn("event=operator-token-failed file={} why=\"{}\"", file, why.toString());
        return true;
    }

    /** Waits for any write in progress and prevents further writes. */
    @Override
    public synchronized void close() {
        thread.shutdownNow();
    }
}
