package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonPrimitive;
import dlsms.browser.Browser;
import dlsms.feature.account.AuthenticatorApp;
import dlsms.server.config.NodeOption;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Follows docs/running/tutorial.md. It runs the page's commands in a shell, and then its instructions in a browser.
 *
 * <ul>
 *   <li>An address in angle brackets is opened.
 *   <li>A value in backticks, or "the code", followed by "in" and a bold label, is typed into that field.
 *   <li>Any other bold label is clicked. An ellipsis stands for the rest of a label.
 *   <li>A text in quotation marks must appear on the page.
 * </ul>
 */
final class Tutorial {
    private static final Path PAGE = Path.of("docs/running/tutorial.md");
    private static final Duration STARTS_WITHIN = Duration.ofMinutes(5);
    private static final Pattern READY = Pattern.compile("(?m)^READY .* http=(\\S+) ");

    private static final Pattern STEP = Pattern.compile(String.join(
            "|",
            "<http://(?<host>[^/]+)(?<path>[^>]*)>",
            "(?:`(?<value>[^`]+)`|the code) in \\*\\*(?<field>.+?)\\*\\*",
            "\\*\\*(?<button>.+?)\\*\\*",
            "\"(?<text>.+?)\"",
            "(?<note>Write down the code)",
            "(?<scan>Scan the QR code)",
            "\\(\\.\\./pictures/(?<picture>[a-z-]+)\\.webp\\)"));

    /** A script that finds an element by a selector and a label, which are inserted as JSON strings. */
    private static final String FIND = """
            const all = [...(document.querySelector('dialog[open]') ?? document).querySelectorAll(%s)];
            const [start, rest] = %s.split(' …');
            const matches = (text) => (rest === undefined ? text === start : text.startsWith(start));
            const found = all.find((each) => each.checkVisibility() && matches(each.innerText.trim()));
            """;

    private final Browser browser;
    private final PictureHandler pictures;
    private String code = "";

    /** Is called when the browser shows what a picture of the tutorial shows. */
    interface PictureHandler {
        void handle(String name) throws IOException;
    }

    Tutorial(Browser browser, PictureHandler pictures) {
        this.browser = browser;
        this.pictures = pictures;
    }

    /** @param folder an empty folder, which stands for the checkout */
    void follow(Path folder) throws IOException, InterruptedException {
        String[] parts = Files.readString(PAGE).split("```\n");
        assertThat(parts).as("the text around the only block of commands").hasSize(3);
        Path output = folder.resolve("output");
        Process shell = start(parts[1], folder, output);
        try {
            String address = awaitAddress(shell, output);
            for (Matcher step = STEP.matcher(parts[2].replaceAll("\\s+", " ")); step.find(); ) {
                perform(step, address);
            }
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            if (!shell.waitFor(Duration.ofSeconds(5))) {
                shell.destroyForcibly().waitFor();
            }
        }
    }

    /** Starts the commands. The only difference from a reader's node is that the ports are free ones. */
    private static Process start(String commands, Path folder, Path output) throws IOException {
        Files.createSymbolicLink(folder.resolve("bin"), Path.of("bin").toAbsolutePath());
        var shell = new ProcessBuilder("/bin/sh", "-ec", commands)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        for (NodeOption option : NodeOption.values()) {
            shell.environment().remove(option.environmentVariable());
        }
        shell.environment().put(NodeOption.GRPC_PORT.environmentVariable(), "0");
        shell.environment().put(NodeOption.HTTP_PORT.environmentVariable(), "0");
        return shell.start();
    }

    private static String awaitAddress(Process shell, Path output) throws IOException {
        await().atMost(STARTS_WITHIN)
                .until(() -> !shell.isAlive()
                        || READY.matcher(Files.readString(output)).find());
        Matcher ready = READY.matcher(Files.readString(output));
        assertThat(ready.find()).as(Files.readString(output)).isTrue();
        return ready.group(1);
    }

    private void perform(Matcher step, String address) throws IOException {
        if (step.group("host") != null) {
            assertThat(step.group("host"))
                    .isEqualTo(NodeOption.BIND.defaultValue() + ":" + NodeOption.HTTP_PORT.defaultValue());
            browser.open(URI.create("http://" + address + step.group("path")));
        } else if (step.group("field") != null) {
            String name = awaitLabel("label", step.group("field"), "control.name");
            browser.fill("[name=" + name + "]", step.group("value") == null ? code : step.group("value"));
        } else if (step.group("button") != null) {
            browser.pressText(awaitLabel("button, a", step.group("button"), "innerText.trim()"));
        } else if (step.group("text") != null) {
            browser.await("body", step.group("text"));
        } else if (step.group("note") != null) {
            code = browser.texts(".codes strong").getFirst();
        } else if (step.group("scan") != null) {
            code = AuthenticatorApp.code(browser.find("dialog code").getText(), Instant.now());
        } else {
            pictures.handle(step.group("picture"));
        }
    }

    /** Waits for the element with a label, and returns one of its properties. */
    private String awaitLabel(String css, String label, String property) {
        String find = FIND.formatted(new JsonPrimitive(css), new JsonPrimitive(label));
        browser.awaitThat(find + "return found !== undefined");
        return (String) browser.ask(find + "return found." + property);
    }
}
