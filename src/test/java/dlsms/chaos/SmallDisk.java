package dlsms.chaos;

import static org.awaitility.Awaitility.await;

import dlsms.process.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/** A small dedicated file system that a test can fill with a ballast file and free again. Not thread-safe. */
final class SmallDisk implements AutoCloseable {
    private static final long MIB = 1 << 20;
    private static final long MARGIN_MIB = 4;

    private final Path folder;

    /** @param folder the mount point, which is created */
    SmallDisk(Path folder, int mib) {
        this.folder = folder;
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        runOrFail("mount", "-t", "tmpfs", "-o", "size=" + mib + "m", "dlsms-chaos", folder.toString());
    }

    /** Returns whether this process may mount a file system. */
    static boolean isAvailable(Path folder) {
        try {
            new SmallDisk(folder.resolve("probe"), 1).close();
            return true;
        } catch (IllegalStateException e) {
            return false;
        }
    }

    /** Fills the disk until at most {@code mibLeft} MiB are free. */
    void fill(long mibLeft) {
        // The node keeps writing too, so the last piece is written only as far as it fits. Retry if the node has used
        // more than that since the free space was measured.
        await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .until(() -> tryFill(mibLeft + MARGIN_MIB));
        if (mibLeft == 0) {
            fillUp();
        }
    }

    private boolean tryFill(long mib) throws IOException {
        long bytes = Files.getFileStore(folder).getUsableSpace() - mib * MIB;
        return bytes <= 0
                || Tool.run(
                                        "/usr/bin/env",
                                        List.of(
                                                "fallocate",
                                                "-l",
                                                Long.toString(bytes),
                                                ballast().toString()))
                                .exitCode()
                        == 0;
    }

    private void fillUp() {
        var piece = new byte[4096];
        try (var out = Files.newOutputStream(ballast(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (long written = 0; written < 2 * MARGIN_MIB * MIB; written += piece.length) {
                out.write(piece);
            }
        } catch (IOException e) {
            // The disk is full, as intended.
        }
    }

    void freeSpace() {
        try {
            Files.deleteIfExists(ballast());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path ballast() {
        return folder.resolve("ballast");
    }

    @Override
    public void close() {
        Tool.run("/usr/bin/env", List.of("umount", "-l", folder.toString()));
    }

    private static void runOrFail(String... command) {
        var result = Tool.run("/usr/bin/env", List.of(command));
        if (result.exitCode() != 0) {
            throw new IllegalStateException(String.join(" ", command) + ": " + result.output());
        }
    }
}
