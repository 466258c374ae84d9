package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.browser.Browser;
import dlsms.server.config.NodeOption;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets up a node that has no accounts and no mail server. */
@Tier.All
class NewInstallationTest {

    private static final Map<NodeOption, String> EMPTY = Map.of(NodeOption.SAMPLE_DATA, "false");

    @TempDir
    private Path folder;

    @Test
    @NeedsBrowser
    void copiedCommandCreatesTheFirstAccount() throws IOException {
        try (var node = new CliTestNode(folder, EMPTY);
                var browser = new Browser(1024, 900)) {
            browser.open(node.page("/staff"));
            assertThat(copy(browser, "p:last-child")).isEqualTo("bin/dlsms staff add librarian");
            browser.run("delete Navigator.prototype.clipboard"); // as on plain HTTP
            String command = copy(browser, "p:nth-of-type(2)");
            browser.picture(Path.of("target/pictures/first-account.png"));
            assertThat(browser.barriers()).isEmpty();

            Path password = Files.writeString(folder.resolve("password"), "correct horse");
            String arguments = command.replace("sudo dlsms ", "") + " --password-file " + password;
            assertThat(node.type(arguments.split(" ")).code()).isZero();
            browser.awaitNo(".first-account");

            node.type("library", "change", "--contact", "desk@library.example");
            browser.press(".forgot");
            browser.await(".reset", "an administrator or your server operator for a one-time code");
            browser.await(".reset", "desk@library.example");
            browser.pressText("Back to sign-in");
            browser.find("[name=student_id]:focus");
            browser.fill("[name=student_id]", "librarian");
            browser.fill("[name=password]", "correct horse\n");
            browser.find("[name=second_factor_code]");
        }
    }

    /** Presses a copy button, and returns the text that can then be pasted. */
    private static String copy(Browser browser, String row) {
        browser.press(".first-account " + row + " button");
        browser.await(".first-account " + row + " [aria-live]", "Copied");
        browser.run("const field = document.querySelector('[name=student_id]'); field.value = ''; field.focus()");
        var controlV =
                Map.<String, Object>of("type", "rawKeyDown", "key", "v", "modifiers", 2, "windowsVirtualKeyCode", 86);
        browser.tell("Input.dispatchKeyEvent", controlV);
        browser.awaitThat("return document.activeElement.value !== ''");
        return browser.find("[name=student_id]").getDomProperty("value");
    }

    @Test
    void termsAreSetFromTheCommandLineAndSurviveARestart() throws IOException {
        String file = Files.writeString(folder.resolve("terms"), "Keep quiet.\r\nNo food.\r\n")
                .toString();
        try (var node = new CliTestNode(folder, EMPTY)) {
            assertThat(node.type("terms", "set").err()).contains("--text-file");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> node.type("terms", "set", "--url", "https://library.example")
                                    .code()
                            == 0);
            node.type("terms", "set", "--text-file", file, "--correction");
        }
        try (var node = new CliTestNode(folder, EMPTY)) {
            assertThat(node.type("terms", "show").out())
                    .isEqualTo("version 1\nhttps://library.example\nKeep quiet.\nNo food.\n");
            assertThat(node.type("terms", "remove").out()).contains("no terms of use");
        }
    }
}
