package dlsms.stored;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import dlsms.process.PastVersion;
import dlsms.process.RealCluster;
import dlsms.process.ReleasedVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Keeps fixtures in the user's cache folder, which all clones share. Any of them may be deleted between test runs. */
final class FixtureCache {

    private static final Path SOURCES = Path.of("src/test/java");
    private static final Gson JSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    private FixtureCache() {}

    /**
     * Returns the folder of a fixture, and generates it if it is missing. Synchronized, because a file lock can't
     * exclude threads of the same JVM.
     *
     * @param sources the classes that decide the fixture's content; a change in any of them leads to a new fixture
     * @param generator fills an empty folder
     */
    static synchronized Path get(
            String name, ReleasedVersion version, List<Class<?>> sources, Consumer<Path> generator) {
        try {
            Path parent = Files.createDirectories(PastVersion.cacheFolder().resolve("fixtures"));
            String key = "%s-%.9s-%08x".formatted(name, version.commit, checksum(sources));
            Path fixture = parent.resolve(key);
            try (var lock = FileChannel.open(
                    parent.resolve(key + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock.lock(); // held until the channel is closed
                if (!Files.exists(fixture)) {
                    Path unfinished = Files.createDirectories(parent.resolve(key + ".new"));
                    RealCluster.deleteContents(unfinished);
                    generator.accept(unfinished);
                    Files.move(unfinished, fixture, StandardCopyOption.ATOMIC_MOVE);
                }
            }
            return fixture;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long checksum(List<Class<?>> sources) throws IOException {
        var checksum = new CRC32C();
        for (Class<?> source : sources) {
            checksum.update(Files.readAllBytes(SOURCES.resolve(source.getName().replace('.', '/') + ".java")));
        }
        return checksum.getValue();
    }

    /** Copies a data folder without its operator token, so that a token there is always that of the next node. */
    static void copyData(Path from, Path to) {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(from.relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else if (!file.endsWith("operator-token")) {
                    Files.copy(file, copy);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void writeJson(Path file, Object value) {
        try {
            Files.writeString(file, JSON.toJson(value));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static <T> T readJson(Path file, Class<T> type) {
        try {
            return JSON.fromJson(Files.readString(file), type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
