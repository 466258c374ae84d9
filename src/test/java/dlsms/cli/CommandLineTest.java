package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands that finish without reaching a cluster. */
@Tier.All
class CommandLineTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    private int run(String... arguments) {
        String[] asked = Main.rewriteHelp(arguments);
        return Main.commandLineFor(asked)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(asked);
    }

    /** The version number is written in two places, which a release must keep in sync. */
    @Test
    void versionMatchesThePom() throws IOException {
        String pom = Files.readString(Path.of("pom.xml"));
        String version = pom.replaceFirst("(?s).*?<version>([^<]+)<.*", "$1");
        assertThat("DL-SMS " + version).startsWith(Main.VERSION);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "no-such-command",
                "node --no-such-option",
                "node --id",
                "node --id n1 --grpc-port x",
                "node --id n1 --data",
                "status --nodes nonsense",
                "status --nodes 127.0.0.1:99999",
                "status --timeout 0",
                "log",
                "log tail -n 0",
                "log tail -n many",
                "submit",
                "staff",
                "staff add",
                "staff add someone --password-file no/such/file",
                "seat add --branch Main",
                "submit x --token-file no/such/file"
            })
    void usageErrorPrintsOneLineAndExitsWithCode2(String arguments) {
        int exitCode = run(arguments.isEmpty() ? new String[0] : arguments.split(" "));

        assertThat(exitCode).as(err.toString()).isEqualTo(2);
        assertThat(err.toString().lines()).hasSize(1);
        assertThat(out.toString()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "member",
                "member add",
                "member add n6",
                "member add @h:1",
                "member promote",
                "member remove",
                "backup",
                "verify",
                "verify --data no/such/folder",
                "rebuild",
                "rebuild --data no/such/folder --yes",
                "rebuild --data no/such/folder",
                "restore",
                "restore no/such/file --data x --id n1",
                "restore pom.xml --data x --id a/b",
                "restore pom.xml --data x --id n1 --peer-address here",
                "retention 0",
                "retention -1",
                "retention 36501",
                "retention always"
            })
    void memberAndDataCommandsExitWithCode2OnUsageErrors(String arguments) {
        usageErrorPrintsOneLineAndExitsWithCode2(arguments);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "seat",
                "seat list --limit 0",
                "seat list --limit many",
                "seat list --from noon --to 2030-01-01T10:00",
                "seat list --from 2030-01-01T10:00",
                "seat list --to 2030-01-01T10:00",
                "reservation",
                "reservation list",
                "reservation show",
                "reservation show seven",
                "reservation cancel",
                "user find",
                "rebuild --data no/such/folder --json",
                "completion",
                "completion fish"
            })
    void seatReservationAndUserCommandsExitWithCode2OnUsageErrors(String arguments) {
        usageErrorPrintsOneLineAndExitsWithCode2(arguments);
    }

    @ParameterizedTest
    @CsvSource({
        "sttus, status",
        "member lst, list",
        "seat lsit, list",
        "reservations list 1, reservation",
        "status --nods x, --nodes",
        "seat list --brnch Main, --branch",
        "node --idd n1, --id"
    })
    void typoGetsASuggestion(String arguments, String meant) {
        usageErrorPrintsOneLineAndExitsWithCode2(arguments);

        assertThat(err.toString()).contains("did you mean '" + meant + "'?");
    }

    @Test
    void unknownCommandWithoutACloseMatchGetsNoSuggestion() {
        usageErrorPrintsOneLineAndExitsWithCode2("xyz");

        assertThat(err.toString()).contains("'xyz'").doesNotContain("did you mean");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "--help", "-h", "--version", "--help status", "seat --help", "seat list --help", "sttus"})
    void lazyAndFullCommandLinesPrintTheSameOutput(String arguments) {
        String[] words = arguments.isEmpty() ? new String[0] : arguments.split(" ");
        int code = run(words);
        String said = out.toString() + err;
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);

        assertThat(Main.commandLine()
                        .setOut(new PrintWriter(out))
                        .setErr(new PrintWriter(err))
                        .execute(words))
                .isEqualTo(code);
        assertThat(out.toString() + err).isEqualTo(said).isNotBlank();
    }

    @ParameterizedTest
    @CsvSource({
        "sea, seat",
        "seat l, list",
        "seat list --br, --branch",
        "completion z, zsh",
        "reservation ca, cancel",
        "status --js, --json"
    })
    void bashCompletesCommandsAndOptions(String typed, String completed) throws Exception {
        Path script = folder.resolve("completion");
        assertThat(run("completion", "bash")).isZero();
        Files.writeString(script, out.toString());

        var bash = new ProcessBuilder("bash", "-c", """
            . "$0"
            COMP_WORDS=(dlsms "$@")
            COMP_CWORD=$#
            _complete_dlsms 2>/dev/null # compopt says that nobody has pressed a key
            echo "${COMPREPLY[*]}"
            """, script.toString()).redirectErrorStream(true);
        bash.command().addAll(List.of(typed.split(" ")));
        Process process = bash.start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(completed + "\n");
    }

    @EnabledIf("hasZsh")
    @ParameterizedTest
    @CsvSource({"reservation canc, reservation cancel", "seat list --br, seat list --branch"})
    void zshCompletesCommandsAndOptions(String typed, String completed) throws Exception {
        Path script = folder.resolve("completion");
        assertThat(run("completion", "zsh")).isZero();
        Files.writeString(script, out.toString());

        // Completion needs a terminal, so zpty runs a second zsh in one. Input is echoed, so "ready" is typed in two
        // parts.
        var zsh = new ProcessBuilder("timeout", "60", "zsh", "-f", "-c", """
            zmodload zsh/zpty
            zpty shell 'zsh -f -i'
            zpty -w shell ". $0; print rea''dy"
            zpty -r -m shell said '*ready*'
            zpty -w -n shell "dlsms $1"$'\t'
            zpty -r -m shell said "*dlsms $2 *"
            print completed
            """, script.toString(), typed, completed);
        zsh.environment().putAll(Map.of("HOME", folder.toString(), "TERM", "dumb"));
        Process process = zsh.redirectErrorStream(true).start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("completed\n");
    }

    static boolean hasZsh() {
        return Files.isExecutable(Path.of("/usr/bin/zsh"));
    }

    @Test
    void helpCommandAndHelpOptionPrintTheSameOutput() {
        assertThat(run("log", "tail", "--help")).isZero();
        String said = out.toString();
        out.getBuffer().setLength(0);

        assertThat(run("help", "log", "tail")).isZero();
        assertThat(out.toString()).isEqualTo(said).contains("dlsms log tail");
    }

    @Test
    void helpOptionWorksForCommands() {
        for (String command : List.of(
                "", "node", "status", "log tail", "submit", "staff add", "seat add", "wait", "member add", "backup")) {
            assertThat(run((command + " --help").strip().split(" "))).isZero();
        }
        assertThat(out.toString()).contains("--first-staff-password-file", "--hash", "HOST:PORT");
        assertThat(err.toString()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--help",
                "--version",
                "--no-such-option",
                "--id",
                "--id n1 --grpc-port x",
                "--id n1 --sample-data=maybe"
            })
    void standaloneNodeCommandAndSubcommandPrintTheSameOutput(String arguments) {
        int amongOthers = run(("node " + arguments).split(" "));
        String said = out.toString() + err;
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);

        assertThat(Main.nodeCommandLine()
                        .setOut(new PrintWriter(out))
                        .setErr(new PrintWriter(err))
                        .execute(arguments.split(" ")))
                .isEqualTo(amongOthers);
        assertThat(out.toString() + err).isEqualTo(said).isNotBlank();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--id n1", "--sample-data --id n1 --peers n1@h:1,n2@h:2 --grpc-port 0", "--id @x --data a=b"})
    void fastOptionParserAgreesWithPicocli(String arguments) {
        String[] words = arguments.split(" ");

        assertThat(NodeCommand.parseSimpleOptions(words))
                .contains(NodeCommand.matchedOptions(Main.nodeCommandLine().parseArgs(words)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--help",
                "-h",
                "--id=n1",
                "--id",
                "--id --data",
                "--id n1 --id n2",
                "--ID n1",
                "n1",
                "--id n1 x",
                "--sample-data --sample-data",
                "--id -x"
            })
    void fastOptionParserLeavesUnusualArgumentsToPicocli(String arguments) {
        assertThat(NodeCommand.parseSimpleOptions(arguments.split(" "))).isEmpty();
    }

    /** The command retries until its timeout, both if the node refuses connections and if it never responds. */
    @Test
    void unreachableNodeErrorMentionsTheNodesOption() throws IOException {
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            for (int port : new int[] {1, silent.getLocalPort()}) {
                long began = System.nanoTime();
                assertThat(run("seat", "list", "--nodes", "127.0.0.1:" + port, "--timeout", "2"))
                        .isEqualTo(9);
                assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(1_500));
            }
        }
        assertThat(err.toString().lines())
                .hasSize(2)
                .allMatch(line -> line.contains("--nodes HOST:PORT") && !line.contains("deadline"));
    }

    @Test
    void exitsWithCode9IfTheClusterIsUnreachable() {
        // Nothing listens on port 1.
        assertThat(run("status", "--nodes", "127.0.0.1:1")).isEqualTo(9);
        assertThat(out.toString()).contains("unreachable");
        assertThat(run("submit", "x", "--nodes", "127.0.0.1:1", "--timeout", "1"))
                .isEqualTo(9);
        assertThat(run("submit", "@x", "--nodes", "127.0.0.1:1", "--timeout", "1"))
                .as("a text that begins with @")
                .isEqualTo(9);
        assertThat(run("wait", "--nodes", "127.0.0.1:1", "--timeout", "1")).isEqualTo(9);
        assertThat(err.toString().lines()).hasSize(3);
    }

    @Test
    void newestTokenAndNodeAddressesAreFoundInDataFolders() throws Exception {
        Path cluster = Files.createDirectories(folder.resolve("data/cluster/n1"));
        Path node = Files.createDirectories(folder.resolve("data/n7"));
        Files.writeString(cluster.resolve("operator-token"), "older\n");
        Files.writeString(node.resolve("operator-token"), "newer\n");
        assertThat(cluster.resolve("operator-token").toFile().setLastModified(1_000))
                .isTrue();
        Files.writeString(folder.resolve("data/cluster/nodes"), "127.0.0.1:9091,127.0.0.1:9092\n");

        var here = new LocalNodes(List.of(folder.resolve("data/cluster"), folder.resolve("data")));

        assertThat(here.newestToken()).contains("newer");
        assertThat(here.addresses()).contains("127.0.0.1:9091,127.0.0.1:9092");
        assertThat(new LocalNodes(List.of(folder.resolve("nothing"))).newestToken())
                .isEmpty();
    }
}
