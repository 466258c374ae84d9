package dlsms.server.folder;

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
public final class OperatorToken implements AutoCloseable {

    public static final String FILE_NAME = "operator-token";

    /** The renewal interval, a quarter of a token's lifetime. */
    private static final Duration RENEWAL_INTERVAL = Duration.ofHours(6);

    /** The retry interval while the cluster has no signing secret yet. */
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private static final Logger LOG = LoggerFactory.getLogger(OperatorToken.class);

    private final Path file;
    private final Supplier<Optional<String>> tokenIssuer;
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
            Threads.named("operator-token").factory());

    public OperatorToken(Path dataFolder, Supplier<Optional<String>> tokenIssuer) {
        this.file = dataFolder.resolve(FILE_NAME);
        this.tokenIssuer = tokenIssuer;
        // Signing the first token is slow, so do it in the background to avoid delaying startup.
        scheduleRenewal(RETRY_INTERVAL);
    }

    /** Writes the token file now if it is missing, so that commands run right after READY can find it. */
    public void writeIfMissing() {
        if (!Files.exists(file)) {
            tryToWrite();
        }
    }

    private void renew() {
        scheduleRenewal(tryToWrite() ? RENEWAL_INTERVAL : RETRY_INTERVAL);
    }

    private void scheduleRenewal(Duration delay) {
        executor.schedule(this::renew, delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized boolean tryToWrite() {
        try {
            return !executor.isShutdown() && tokenIssuer.get().map(this::write).orElse(false);
        } catch (RuntimeException e) {
            return logFailure(e);
        }
    }

    private boolean write(String token) {
        Path temporaryFile = file.resolveSibling(FILE_NAME + ".new");
        try {
            Files.deleteIfExists(temporaryFile);
            Files.createFile(
                    temporaryFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.write(temporaryFile, (token + "\n").getBytes(StandardCharsets.UTF_8));
            Files.move(temporaryFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            return logFailure(e);
        }
        return true;
    }

    // Logs a failure to write the token file. Always returns true, which tells the caller to wait for the next regular
    // renewal. An earlier retry is unnecessary, because the node works without the file.
    private boolean logFailure(Exception cause) {
        LOG.warn("event=operator-token-failed file={} why=\"{}\"", file, cause.toString());
        return true;
    }

    /** Waits for any write in progress and prevents further writes. */
    @Override
    public synchronized void close() {
        executor.shutdownNow();
    }
}
