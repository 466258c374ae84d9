package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output of {@code bin/package} as a user without Java would run it. */
@EnabledOnOs(
        value = OS.LINUX,
        architectures = {"amd64", "aarch64"})
@Tier.Release
class PackageIT {

    /** Selects the fastest compression for gzip and dpkg-deb, because these packages are never distributed. */
    private static final Map<String, String> PACKED_QUICKLY = Map.of("GZIP", "-1", "DPKG_DEB_COMPRESSOR_LEVEL", "1");

    /** A build takes about seven minutes while other test classes share the machine. */
    private static final Duration BUILD_TIME_MAX = Duration.ofMinutes(30);

    @TempDir
    private Path folder;

    @Test
    void packagesAreReproducibleAndRunWithoutInstalledJava() throws Exception {
        String architecture = System.getProperty("os.arch").equals("amd64") ? "x64" : "arm64";
        assertThat(make("first")).isEqualTo(make("second")).contains("-linux-" + architecture + ".tar.gz");

        Path empty = Files.createDirectory(folder.resolve("empty"));
        succeeds("/usr/bin/tar", "--extract", "--file", only(folder.resolve("first"), "*.tar.gz"), "-C", "" + empty);
        String unpacked = only(empty, "*");
        String dlsms = unpacked + "/bin/dlsms";
        assertThat(succeeds("/usr/bin/env", "-i", "PATH=/usr/bin:/bin", dlsms, "--version"))
                .contains("DL-SMS ", "release: " + unpacked.replaceFirst(".*/dlsms-", "") + ", level: ");
        serves(dlsms);
        readsTables(unpacked + "/runtime/bin/java");
    }

    /** Checks that the bundled Java runtime has the charsets and day names that importing spreadsheets needs. */
    private static void readsTables(String java) {
        succeeds(
                java,
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.library.path=" + System.getProperty("java.library.path"),
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--disable-banner",
                "--details=summary",
                "--select-package=dlsms.integration.sheet",
                "--select-class=dlsms.feature.imports.people.PeopleTableTest",
                "--select-class=dlsms.feature.imports.ImportsTest",
                "--select-class=dlsms.feature.imports.hours.HoursImportsTest");
    }

    private void serves(String dlsms) throws Exception {
        String data = folder.resolve("data").toString();
        var node = new ProcessBuilder(
                        "/usr/bin/env",
                        "-i",
                        "PATH=/usr/bin:/bin",
                        dlsms,
                        "node",
                        "--id=n1",
                        "--data=" + data,
                        "--grpc-port=0",
                        "--http-port=0",
                        "--sample-data")
                .redirectError(folder.resolve("log").toFile())
                .start();
        try (var said = node.inputReader()) {
            String ready = said.readLine();
            assertThat(ready).startsWith("READY node=n1 ");
            String address = ready.replaceFirst(".* grpc=([^ ]+) .*", "$1");
            assertThat(succeeds(dlsms, "seat", "list", "--nodes", address, "--data", data))
                    .contains("Main Library");
        } finally {
            node.destroy();
            node.waitFor();
        }
    }

    private String make(String name) throws Exception {
        Path made = folder.resolve(name);
        Tool.Result result = Tool.run("bin/package", List.of(made.toString()), PACKED_QUICKLY, BUILD_TIME_MAX);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return Files.readString(made.resolve("SHA256SUMS"));
    }

    private static String only(Path folder, String form) throws Exception {
        try (var found = Files.newDirectoryStream(folder, form)) {
            return found.iterator().next().toString();
        }
    }

    private static String succeeds(String program, String... arguments) {
        Tool.Result result = Tool.run(program, List.of(arguments));
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}
