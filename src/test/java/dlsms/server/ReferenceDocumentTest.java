package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.server.config.Environment;
import dlsms.server.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that docs/running/reference.md matches the program exactly. */
class ReferenceDocumentTest {

    private final String document = read();

    @Test
    void everyNonOptionVariableIsDocumented() {
        int table = document.indexOf("in the environment only");
        var named = new TreeSet<String>();
        addAll(named, "`(DLSMS_[A-Z_]+)`", document.substring(table, document.indexOf("## Exit codes")));

        assertThat(named).isEqualTo(Environment.NON_OPTION_VARIABLES);
    }

    @Test
    void everyExitCodeIsDocumented() {
        List<String> rows = Stream.of(ExitCode.values())
                .map(code -> row(Integer.toString(code.number()), code.name()))
                .toList();

        assertThat(found("(?m)^\\| ([0-9]+) \\| `([A-Z_]+)` \\|")).isEqualTo(rows);
    }

    @Test
    void everyLogEventIsDocumented() throws IOException {
        var logged = new TreeSet<String>();
        try (Stream<Path> tree = Files.walk(Path.of("src", "main", "java"))) {
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                addAll(logged, "event=([a-z-]+)", Files.readString(file));
            }
        }
        var described = new TreeSet<String>();
        String table = document.substring(document.indexOf("## Log events"));
        table.lines()
                .filter(line -> line.startsWith("| `"))
                .forEach(line -> addAll(described, "`([a-z-]+)`", line.split("\\|")[1]));

        assertThat(described).isEqualTo(logged);
    }

    private static void addAll(Set<String> names, String pattern, String text) {
        Pattern.compile(pattern).matcher(text).results().forEach(name -> names.add(name.group(1)));
    }

    private List<String> found(String pattern) {
        return Pattern.compile(pattern)
                .matcher(document)
                .results()
                .map(ReferenceDocumentTest::row)
                .toList();
    }

    private static String row(MatchResult match) {
        return row(Stream.iterate(1, group -> group + 1)
                .limit(match.groupCount())
                .map(group -> match.group(group) == null ? "" : match.group(group))
                .toArray(String[]::new));
    }

    private static String row(String... cells) {
        return String.join("|", cells);
    }

    private static String read() {
        try {
            return Files.readString(Path.of("docs/running/reference.md"));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
