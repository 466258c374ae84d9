package dlsms.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.process.Tool;
import dlsms.tier.Tier;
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

/** Checks what the workflows' scripts refuse. {@code bin/check-publishing} runs a whole release. */
class PublishingTest {

    @TempDir
    private Path checkout;

    @BeforeEach
    void copyScripts() throws IOException {
        var arguments = List.of(
                "-c", "tar -c bin compose/image src/site src/test/pages/check.sh | tar -x -C \"$0\"", "" + checkout);
        assertThat(Tool.run("/bin/sh", arguments).exitCode()).isZero();
        write("pom.xml", "  <version>1.2.0</version>");
        write("README.md", "# DL-SMS\n\n[Manual](docs/README.md), [security](SECURITY.md)");
        write("CHANGELOG.md", "# Changelog");
        write("SECURITY.md", "# Security");
        write("docs/README.md", "# Manual\n\n## Using\n\n[Runbook](runbook.md)");
        write("docs/glossary.md", "# Glossary\n\n## Check-in & `check_out`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.2.0          | v1.2.1          | the tag v1.2.1 must be v1.2.0
            1.2.0          | 1.2.0           | the tag 1.2.0 must be v1.2.0
            1.2.0-SNAPSHOT | v1.2.0          | pom.xml has the version 1.2.0-SNAPSHOT
            1.2.0-SNAPSHOT | v1.2.0-SNAPSHOT | pom.xml has the version 1.2.0-SNAPSHOT
            """)
    void everyStepRefusesATagThatIsNotTheVersion(String version, String tag, String reason) throws IOException {
        write("pom.xml", "  <version>" + version + "</version>");
        for (String step : List.of("site", "packages", "image", "files", "index", "chart", "release")) {
            Tool.Result result = publish(step, tag);
            assertThat(result.exitCode()).as(step).isEqualTo(2);
            assertThat(result.output()).contains(reason);
        }
    }

    @Test
    void damagedPackagesAreNotReleased() throws IOException {
        write("target/publish/packages-amd64/dlsms_1.2.0_amd64.deb", "damaged");
        write("target/publish/packages-amd64/SHA256SUMS", "0".repeat(64) + "  dlsms_1.2.0_amd64.deb");

        Tool.Result result = publish("files", "v1.2.0");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("packages-amd64 are damaged");
    }

    @Test
    @Tier.All
    void siteHasGitHubsAnchorsAndListsAndLinksSourcesToTheTag() throws IOException {
        Tool.Result result = publishSite("[Term](glossary.md#check-in--check_out), [build](../pom.xml)\n- a\n  - b");

        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(checkout.resolve("target/site/docs/runbook.html"))
                .content()
                .contains("href=\"glossary.html#check-in--check_out\"", "<li>a\n<ul>\n<li>b</li>")
                .contains("href=\"https://git.example.org/Owner/dlsms/blob/v1.2.0/pom.xml\"")
                .contains("href=\"https://git.example.org/Owner/dlsms/releases\"");
    }

    @Test
    @Tier.All
    void siteWithABrokenAnchorOrAForeignResourceIsRefused() throws IOException {
        Tool.Result result = publishSite(
                "[Term](glossary.md#gone) <a href=\"gone.html\">Page</a> ![Plan](https://cdn.example.org/plan.webp)");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output())
                .contains("docs/runbook.html refers to glossary.html#gone,", "refers to gone.html,")
                .contains("refers to https://cdn.example.org/plan.webp,");
        assertThat(checkout.resolve("target/site")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"v18.20.4, true", "v25.9.0, true", "v26.0.0, false", "v100.0.0, false"})
    void scriptTestsNameTheMinimumNodeJs(String version, boolean isTooOld) throws IOException {
        write("path/node", "#!/bin/sh\necho " + version);
        assertThat(checkout.resolve("path/node").toFile().setExecutable(true)).isTrue();

        String output = Tool.run(
                        checkout + "/src/test/pages/check.sh",
                        List.of(),
                        Map.of("PATH", checkout + "/path:" + System.getenv("PATH")))
                .output();

        assertThat(output.contains("need Node.js 26 or later, but found " + version))
                .as(output)
                .isEqualTo(isTooOld);
    }

    /** GitHub can't be run here, so a script stands in for gh. Like gh, it refuses to create anything twice. */
    @Test
    void releaseThatFailedHalfwayIsCompletedByTheNextRun() throws IOException {
        write("target/publish/files/SHA256SUMS", "");
        write("path/gh", """
                #!/bin/sh
                case $2 in
                  view) test -d release ;;
                  create) mkdir release ;;
                  upload) mkdir release/file 2>/dev/null && exit 1; test "$5" = --clobber ;;
                  edit) touch release/published ;;
                esac""");
        assertThat(checkout.resolve("path/gh").toFile().setExecutable(true)).isTrue();

        assertThat(publish("release", "v1.2.0").exitCode()).isEqualTo(1);
        assertThat(checkout.resolve("release/published")).doesNotExist();
        assertThat(publish("release", "v1.2.0").exitCode()).isZero();
        assertThat(checkout.resolve("release/published")).exists();
    }

    @Test
    void outdatedFindsEveryKindOfPinAndComparesItWithVersionsOfItsForm() {
        String script = """
                set -euo pipefail
                . bin/lib/versions.sh
                versions_of_packages() { echo 99.0.0; }
                versions_of_images() { printf '%s\\n' 1.9-alpine 1.99-alpine 2.0 1.100-perl 99.0.0 20270101; }
                versions_of_actions() { [[ $1 == actions/* ]] && printf '%s\\n' v9 v99 v100.0.0; }
                list_outdated_pins""";

        assertThat(Tool.run("/bin/bash", List.of("-c", script)).output())
                .containsPattern("eslint \\S+ -> 99.0.0")
                .containsPattern("nginx \\S+ -> 1.99-alpine")
                .containsPattern("grafana/grafana \\S+ -> 99.0.0")
                .containsPattern("actions/checkout \\S+ -> v99\n")
                .containsPattern("setup-micromamba \\S+: not checked")
                .contains("eclipse-temurin", "debian");
    }

    private Tool.Result publishSite(String page) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/mkdocs")), "needs mkdocs");
        write("docs/runbook.md", "# Runbook\n\n" + page);
        return publish("site", "v1.2.0");
    }

    private Tool.Result publish(String step, String tag) {
        var context = Map.of(
                "GITHUB_REF_NAME",
                tag,
                "GITHUB_REPOSITORY",
                "Owner/dlsms",
                "GITHUB_SERVER_URL",
                "https://git.example.org",
                "PATH",
                checkout + "/path:" + System.getenv("PATH"),
                "REGISTRY",
                "registry.example.org",
                "SITE_URL",
                "https://pages.example.org/dlsms");
        return Tool.run(checkout + "/bin/publish", List.of(step), context);
    }

    private void write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }
}
