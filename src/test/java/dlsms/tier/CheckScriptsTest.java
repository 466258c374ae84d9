package dlsms.tier;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.process.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the functions with which bin/check selects tests and summarizes them, in a scratch repository. */
class CheckScriptsTest {

    private static final Path HOME = Path.of("").toAbsolutePath();
    private static final String COMMIT =
            "git add -A; git -c user.name=Test -c user.email=test@example.org commit -qm x";
    private static final String RECORD = "sources_of[upgrade]='pom.xml proto'; pass_record upgrade";

    @TempDir
    private Path repository;

    @BeforeEach
    void createRepository() throws IOException {
        write("pom.xml", "1");
        write("proto/seats.proto", "1");
        succeeds("git init -q; " + COMMIT);
    }

    @ParameterizedTest
    @CsvSource({
        "src/main/java/dlsms/core/rules/SeatRules.java, arch core/rules release",
        "src/test/java/dlsms/sim/Scene.java, arch release sim",
        "src/main/resources/dlsms/pages/app.js, arch pages release",
        "nginx.conf, arch front release",
        "docs/api/api.md, arch release",
        "proto/seats.proto, * arch release",
        "src/test/resources/refusals.md, * arch release"
    })
    void changedFileSelectsItsPackage(String file, String packages) throws IOException {
        write(file, "2");

        assertThat(succeeds("changed_packages HEAD").lines()).containsExactlyInAnyOrder(packages.split(" "));
    }

    @Test
    void recordedPassIsValidUntilASourceFileChanges() throws IOException {
        String record = succeeds(RECORD);

        write("README.md", "2");
        assertThat(succeeds(COMMIT + "; " + RECORD)).isEqualTo(record);

        write("proto/seats.proto", "2");
        assertThat(succeeds(COMMIT + "; " + RECORD)).isNotEqualTo(record);
    }

    @Test
    void passIsNotRecordedForUncommittedOrMissingSources() throws IOException {
        write("proto/loans.proto", "1");
        assertThat(run(RECORD).exitCode()).isNotZero();

        succeeds("rm -r proto; " + COMMIT);
        assertThat(run(RECORD).exitCode()).isNotZero();
    }

    @Test
    void allSourcesListedForConditionalTestsExist() {
        assertThat(succeeds("echo ${sources_of[*]}").strip().split(" "))
                .allSatisfy(source -> assertThat(HOME.resolve(source)).exists());
    }

    @Test
    void summaryCountsTestsAndNamesTheSkippedOnes() throws IOException {
        write("target/failsafe-reports/TEST-dlsms.OneIT.xml", """
                <testsuite version="3.0.2" name="dlsms.OneIT" time="1.5" tests="3">
                  <testcase name="passes" classname="dlsms.OneIT" time="0.5"/>
                  <testcase name="fails" classname="dlsms.OneIT" time="1">
                    <failure message="wrong" type="java.lang.AssertionError"/>
                  </testcase>
                  <testcase name="needsRoot" classname="dlsms.OneIT" time="0">
                    <skipped message="needs root"/>
                  </testcase>
                  <testcase name="needsGit" classname="dlsms.TwoIT" time="0">
                    <skipped type="Aborted"><![CDATA[org.opentest4j.TestAbortedException: Assumption failed: no history
                ]]></skipped>
                  </testcase>
                </testsuite>
                """);

        assertThat(succeeds("skipped_tests; print_test_count").lines())
                .containsExactly(
                        "1 of the tests in dlsms.OneIT (needs root)",
                        "1 of the tests in dlsms.TwoIT (no history)",
                        "check: 1 passed, 1 failed, 2 skipped");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(repository.resolve(file).getParent());
        Files.writeString(repository.resolve(file), text);
    }

    private String succeeds(String commands) {
        Tool.Result result = run(commands);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    private Tool.Result run(String commands) {
        String script = "set -euo pipefail; . \"$0/changed.sh\"; . \"$0/summary.sh\"; cd \"$1\"; " + commands;
        return Tool.run(
                "/usr/bin/env",
                List.of("bash", "-c", script, HOME.resolve("bin/lib").toString(), repository.toString()),
                Map.of("GIT_CONFIG_GLOBAL", "/dev/null"));
    }
}
