package dlsms.server;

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

/** Keeps a token for operators in the data folder: whoever can read the node's disk may administer the cluster. */
final class OperatorToken implements AutoCloseable {

    static final String FILE = "operator-token";

    /** A token is valid for four times as long. */
    private static final Duration RENEWED_EVERY = Duration.ofHours(6);

    /** There is no secret for signing until the cluster is founded. */
    private static final Duration TRIED_EVERY = Duration.ofMillis(100);

    private static final Logger LOG = LoggerFactory.getLogger(OperatorToken.class);

    private final Path file;
    private final Supplier<Optional<String>> issue;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("operator-token").daemon().factory());

    OperatorToken(Path dataFolder, Supplier<Optional<String>> issue) {
        this.file = dataFolder.resolve(FILE);
        this.issue = issue;
        // The first signature takes a while, and must not delay the start of a node that has the file already.
        tryAfter(TRIED_EVERY);
    }

    /** Writes the file now if there is none, so that a command that follows READY finds it. */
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

    // The node works without the file. Writing is tried again at the next renewal.
    private boolean failed(Exception why) {
        LOG.warn("event=operator-token-failed file={} why=\"{}\"", file, why.toString());
        return true;
    }

    /** Waits for a write that has begun. After this nothing is written to the folder any more. */
    @Override
    public synchronized void close() {
        thread.shutdownNow();
    }
}
