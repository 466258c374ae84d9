package dlsms.engine.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays the transcripts in {@code src/test/resources/raft}. Each has commands for {@link TranscriptCluster}, followed
 * by their indented expected output. {@code -Dtranscripts.write=true} regenerates the output; review the diff before
 * committing it.
 */
class TranscriptTest {

    private static final Path FOLDER = Path.of("src/test/resources/raft");

    static List<String> scenes() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(it -> it.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scenes")
    void nodeBehaviourMatchesTheRecordedTranscript(String scene) throws IOException {
        List<String> expected = Files.readAllLines(FOLDER.resolve(scene));
        List<String> actual = play(expected);
        if (Boolean.getBoolean("transcripts.write")) {
            Files.write(FOLDER.resolve(scene), actual);
        }
        assertEquals(String.join("\n", expected), String.join("\n", actual));
    }

    private static List<String> play(List<String> expected) {
        var wired = new TranscriptCluster();
        List<String> actual = new ArrayList<>();
        for (String line : expected) {
            if (line.startsWith("  ")) {
                continue;
            }
            actual.add(line);
            if (!line.isBlank() && !line.startsWith("#")) {
                wired.run(line).forEach(it -> actual.add("  " + it));
            }
        }
        return actual;
    }
}
