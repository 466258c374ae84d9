package dlsms.engine.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that each known bug of other Raft implementations has a test, with a comment on how it was seen to fail. */
class KnownBugCoverageTest {

    private static final Pattern SCENARIO = Pattern.compile("void (bug\\d+\\w+)\\(");
    private static final Pattern VERIFIED =
            Pattern.compile("// Verified to fail[^\n]*\n(?: *//[^\n]*\n)* *@Test\n *void (bug\\d+\\w+)\\(");

    @Test
    void eachKnownFaultHasATestThatWasVerifiedToFail() throws IOException {
        String tests = tests();
        SortedSet<String> scenarios = found(SCENARIO, tests);

        assertThat(found(VERIFIED, tests)).isEqualTo(scenarios);
        for (int number = 1; number <= 28; number++) {
            String begins = "bug" + number + "[A-Z].*";
            assertThat(scenarios).as("of fault " + number).anyMatch(name -> name.matches(begins));
        }
    }

    private static SortedSet<String> found(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(result -> result.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String tests() throws IOException {
        var texts = new StringBuilder();
        try (Stream<Path> tree = Files.walk(Path.of("src/test/java"))) {
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                texts.append(Files.readString(file));
            }
        }
        return texts.toString();
    }
}
