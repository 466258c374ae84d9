package dlsms.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that every released interface still exists, so that existing programs and scripts keep working. */
class PromisesTest {

    private static final Path RELEASED = Path.of("src/test/resources/released.txt");

    @Test
    void noReleasedInterfaceHasBeenRemoved() throws Exception {
        SortedMap<String, SortedSet<String>> today = Promises.of(Path.of(""));
        Files.write(
                Path.of("target/promises.txt"),
                today.entrySet().stream()
                        .map(each -> each.getKey() + " " + String.join(" ", each.getValue()))
                        .toList());
        var missing = new TreeMap<String, SortedSet<String>>();
        released().forEach((name, parts) -> {
            var lost = new TreeSet<>(parts);
            lost.removeAll(today.getOrDefault(name, new TreeSet<>()));
            if (!today.containsKey(name) || !lost.isEmpty()) {
                missing.put(name, lost);
            }
        });
        assertThat(missing).isEmpty();
    }

    /** Reads the released interface, except for {@code addresses}, which {@code RequestVariantsTest} checks. */
    private static SortedMap<String, SortedSet<String>> released() throws IOException {
        var released = new TreeMap<String, SortedSet<String>>();
        try (Stream<String> lines = Files.lines(RELEASED)) {
            lines.filter(line -> !line.startsWith("#") && !line.startsWith("addresses "))
                    .map(line -> line.split(" "))
                    .forEach(parts -> released.put(
                            parts[0], new TreeSet<>(Stream.of(parts).skip(1).toList())));
        }
        assertThat(released).hasSizeGreaterThan(500);
        return released;
    }
}
