package dlsms.tier;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.process.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the parts of {@code bin/check --release} add up to the whole. */
class ReleasePartsTest {

    private static final Path HOME = Path.of("").toAbsolutePath();
    private static final Path TESTS = Path.of("src/test/java");
    private static final Pattern INCLUDED_SUFFIX = Pattern.compile("<include>\\*\\*/\\*(\\w+\\.java)</include>");
    private static final Pattern INSTALLATIONS = Pattern.compile("(?m)^ +check_installations ([a-z ]*[a-z])");

    @Test
    void everyClassThatMavenRunsIsInExactlyOnePart() throws IOException {
        List<String> suffixes = matches(INCLUDED_SUFFIX, "pom.xml");
        var selected = new ArrayList<String>();
        for (String part : words("echo ${test_parts[*]}")) {
            List<String> classes = words("classes_of " + part);
            assertThat(classes).as(part).allMatch(name -> name.startsWith("dlsms/"));
            selected.addAll(classes);
        }

        try (Stream<Path> files = Files.walk(TESTS)) {
            assertThat(selected)
                    .containsExactlyInAnyOrderElementsOf(files.map(file -> "" + TESTS.relativize(file))
                            .filter(file -> suffixes.stream().anyMatch(file::endsWith))
                            .map(file -> file.replace(".java", ""))
                            .toList());
        }
    }

    @Test
    void everyInstallationOfTheWholeIsAPart() throws IOException {
        assertThat(matches(INSTALLATIONS, "bin/check").stream().flatMap(names -> Stream.of(names.split(" "))))
                .containsExactlyElementsOf(words("echo ${installation_parts[*]}"));
    }

    /** The check of the pages' scripts runs with that part, and needs the document that the test writes. */
    @Test
    void coreWritesTheOpenApiDocument() {
        assertThat(words("classes_of core")).contains("dlsms/http/OpenApiTest");
    }

    @Test
    void helpAndManualListEveryPart() throws IOException {
        String help = shell("bin/check --help").output();
        String manual = Files.readString(Path.of("docs/contributing/testing.md"));

        for (String part : words("echo ${test_parts[*]} ${installation_parts[*]}")) {
            assertThat(help).containsPattern("(?m)(^ +|, )" + part + "[ ,:]");
            assertThat(manual).contains("`" + part + "`");
        }
    }

    @ParameterizedTest
    @CsvSource({"core page, there is no part 'page'", "core -Dit.test=ChaosIT, can't be combined"})
    void wrongSelectionIsRefused(String arguments, String message) {
        // Without a JDK, a selection that is wrongly accepted starts no check.
        Tool.Result result = shell("DLSMS_JAVA_HOME=none bin/check --release " + arguments + " 2>&1");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.output()).contains(message);
    }

    private static List<String> matches(Pattern pattern, String file) throws IOException {
        return pattern.matcher(Files.readString(Path.of(file)))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static List<String> words(String commands) {
        Tool.Result result = shell(commands);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return List.of(result.output().strip().split("\\s+"));
    }

    private static Tool.Result shell(String commands) {
        String script = "set -euo pipefail; cd \"$0\"; . bin/lib/parts.sh; " + commands;
        return Tool.run("/usr/bin/env", List.of("bash", "-c", script, HOME.toString()), Map.of());
    }
}
