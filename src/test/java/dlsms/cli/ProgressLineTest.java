package dlsms.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dlsms.tier.Tier;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgressLineTest {

    private static final String WAITING = "waiting for the cluster";

    private final StringWriter screen = new StringWriter();
    private final ProgressLine progress = new ProgressLine(new PrintWriter(screen), true);

    @Test
    void statusIsShownAroundInnerCallsAndThenErased() {
        String status = "rows read: 1000";

        String result = progress.run(() -> progress.run(() -> awaitText(status)), () -> Optional.of(status));

        assertThat(result).isEqualTo(status);
        assertThat(screen.toString())
                .containsOnlyOnce("| " + WAITING)
                .doesNotContain("\n")
                .endsWith("\r" + " ".repeat(status.length() + 2) + "\r");
    }

    @Test
    void lineIsErasedBeforeAnErrorAndUsedAgain() {
        assertThatIllegalStateException()
                .isThrownBy(() -> progress.run(() -> {
                    throw new IllegalStateException(awaitText(WAITING));
                }));
        assertThat(screen.toString()).endsWith(" \r");

        progress.run(() -> awaitText("xxx"), () -> Optional.of("x".repeat(100)));

        assertThat(screen.toString().split("\r")).allMatch(line -> line.length() < 80);
    }

    @Test
    @Tier.Release
    void commandShowsTheLineOnlyIfStandardErrorIsATerminal(@TempDir Path folder) throws IOException {
        Path token = Files.writeString(folder.resolve("token"), "unused");
        Path log = folder.resolve("log");
        try (var silentNode = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String command = "rules list --timeout 2 --token-file %s --nodes 127.0.0.1:%d"
                    .formatted(token, silentNode.getLocalPort());

            assertThat(runAtTerminal(command + " >" + log)).containsSubsequence(WAITING, " \r", "no node");
            assertThat(log).isEmptyFile();

            assertThat(runAtTerminal(command + " 2>" + log)).isEmpty();
            assertThat(Files.readString(log)).contains("no node").doesNotContain(WAITING, "\r");
        }
    }

    private String awaitText(String text) {
        await().atMost(Duration.ofMinutes(1)).until(() -> screen.toString().contains(text));
        return text;
    }

    /** Runs a command with the launcher's JVM options at a pseudo-terminal, and returns what the terminal gets. */
    private static String runAtTerminal(String command) throws IOException {
        var script = new ProcessBuilder("script", "-qec", "bash -c \"$LAUNCHER\" dlsms " + command, "/dev/null");
        script.environment().put("LAUNCHER", """
                . compose/image/jvm.sh
                set_jvm_options "$1" target/native target/no-archives
                exec "$JAVA" "${jvm_options[@]}" dlsms.cli.Main "$@"
                """);
        script.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
        script.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        try (var terminal = script.redirectErrorStream(true).start().getInputStream()) {
            return new String(terminal.readAllBytes(), UTF_8);
        }
    }
}
