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
        "src/main/java/dlsms/core/rules/LibraryRules.java, arch core/rules release",
        "src/main/java/dlsms/core/rules/context/Stays.java, arch core/rules release",
        "src/test/java/dlsms/sim/ControlledCluster.java, arch release sim",
        "src/main/resources/dlsms/pages/student/main.js, arch pages release",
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
    void filesCountAsChangedUnlessTheyAreThoseOfTheRemoteMainBranch() throws IOException {
        String ask = "if has_changed '[.]proto$'; then echo changed; else echo same; fi";
        assertThat(succeeds(ask)).as("without a remote").contains("changed");

        succeeds("git update-ref refs/remotes/origin/main HEAD");
        write("docs/api/api.md", "2");
        assertThat(succeeds(ask)).contains("same");

        write("proto/new.proto", "2");
        assertThat(succeeds(ask)).as("with an untracked file").contains("changed");
    }

    @Test
    void progressShowsLongStepsAndFailedClassesOnly() throws IOException {
        write("maven.log", """
                10:00:01 [INFO] --- maven-compiler-plugin:3.16.0:compile (default-compile) @ dlsms ---
                10:00:02 [WARNING] two libraries have the same file
                10:00:03 [INFO]  T E S T S
                10:00:04 [INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 1 s -- in dlsms.GoodTest
                10:00:05 [ERROR] Tests run: 1, Failures: 1, Time elapsed: 1 s <<< FAILURE! -- in dlsms.BadTest
                """);

        assertThat(succeeds("show_progress <maven.log").lines().map(line -> line.replaceFirst(" *\\d+ s +", "")))
                .containsExactly("compiling the sources", "running tests", "FAILED: dlsms.BadTest");
    }

    @Test
    void onlyTheLogsOfFailedClassesArePrinted() throws IOException {
        write("target/surefire-reports/dlsms.GoodTest.txt", "Tests run: 2, Failures: 0");
        write("target/surefire-reports/dlsms.GoodTest-output.txt", "an expected warning <<< ");
        write("target/surefire-reports/dlsms.BadTest.txt", """
                dlsms.BadTest.fails <<< FAILURE!
                \tat dlsms.BadTest.fails(BadTest.java:9)
                \tat java.base/java.lang.reflect.Method.invoke(Method.java:1)
                """);
        write("target/surefire-reports/dlsms.BadTest-output.txt", "the disk is full\n");

        assertThat(succeeds("print_failures"))
                .contains("dlsms.BadTest.fails <<< FAILURE!", "BadTest.java:9", "the disk is full")
                .doesNotContain("Method.java", "an expected warning");
    }

    @Test
    void buildErrorIsPrintedIfNoTestFailed() throws IOException {
        write("target/check/tests.log", "10:00:01 [INFO] Compiling\n10:00:02 [ERROR] Seat.java:[3,1] ';' expected\n");

        assertThat(succeeds("print_failures")).contains("';' expected").doesNotContain("Compiling");
    }

    @Test
    void classesAreRankedByTheirProcessorTimeInAllTiers() throws IOException {
        write("target/check/costs", """
                9000 9500 dlsms.BusyTest
                100 60000 dlsms.WaitingTest
                6000 1000 dlsms.TwoTiersTest
                5000 2000 dlsms.TwoTiersTest
                """);

        assertThat(succeeds("print_expensive_classes").lines().skip(1))
                .containsExactly(
                        "   11.0     3.0  dlsms.TwoTiersTest",
                        "    9.0     9.5  dlsms.BusyTest",
                        "    0.1    60.0  dlsms.WaitingTest");
    }

    @Test
    void processorTimeOverTheBudgetIsAWarning() throws IOException {
        write("times", "0m1.000s 0m5.000s\n14m30,000s 1m54.000s\n");

        assertThat(succeeds("print_processor_time 17 <times"))
                .contains("used 16.5 minutes")
                .doesNotContain("WARNING");
        assertThat(succeeds("print_processor_time 16 <times 2>&1")).contains("WARNING: over budget");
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
        write("target/check/pages.log", "# tests 7\n# pass 5\n# fail 2\n");

        assertThat(succeeds("skipped_tests; print_test_count").lines())
                .containsExactly(
                        "1 of the tests in dlsms.OneIT (needs root)",
                        "1 of the tests in dlsms.TwoIT (no history)",
                        "check: 6 passed, 3 failed, 2 skipped");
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
        String script =
                "set -euo pipefail; for f in run changed summary; do . \"$0/$f.sh\"; done; cd \"$1\"; " + commands;
        return Tool.run(
                "/usr/bin/env",
                List.of("bash", "-c", script, HOME.resolve("bin/lib").toString(), repository.toString()),
                Map.of("GIT_CONFIG_GLOBAL", "/dev/null"));
    }
}
