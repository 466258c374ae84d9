package dlsms.browser;

import dlsms.tier.Tier;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** A real headless Firefox that resolves no host names. Its methods work like those of {@link Browser}. */
public final class Firefox implements AutoCloseable {

    private static final Path PROGRAM = Path.of("/usr/bin/firefox-esr");
    private static final Pattern LISTENING = Pattern.compile("WebDriver BiDi listening on (\\S+)\n");

    private static final String PREFERENCES = """
            user_pref("network.dns.disabled", true);
            user_pref("network.proxy.type", 0);
            user_pref("intl.accept_languages", "en-GB");
            user_pref("ui.prefersReducedMotion", 1);
            """;

    private static final String RECORD_ERRORS = """
            window.testErrors = [];
            for (const type of ['error', 'unhandledrejection', 'securitypolicyviolation']) {
              addEventListener(type, (event) =>
                testErrors.push(`${event.message ?? event.reason ?? event.blockedURI}`));
            }
            """;

    private final Process process;
    private final FirefoxTab tab;
    private final Page page = new Page();
    private final Presses presses = new Presses(page);

    /** @param profile a new folder for the browser's profile */
    public Firefox(Path profile) throws IOException {
        Tier.requireSlowTier("a browser");
        Files.writeString(Files.createDirectories(profile).resolve("user.js"), PREFERENCES);
        Path log = profile.resolve("output.log");
        var command = new ProcessBuilder(
                PROGRAM.toString(),
                "--headless",
                "--remote-debugging-port=0",
                "--profile",
                profile.toString(),
                "about:blank");
        command.environment().put("HOME", profile.toString());
        process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            Matcher address = Awaitility.await("Firefox listens")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> LISTENING.matcher(Files.readString(log)), output -> output.find(0));
            tab = new FirefoxTab(URI.create(address.group(1) + "/session"), RECORD_ERRORS);
        } catch (RuntimeException e) {
            kill();
            throw e;
        }
        page.use(tab);
    }

    public static boolean isThere() {
        return Files.isExecutable(PROGRAM);
    }

    public void open(URI address) {
        tab.open(address);
    }

    public void resize(int width, int height) {
        tab.resize(width, height);
    }

    public void find(String css) {
        page.until("find(arguments[0])", css);
    }

    public void await(String css, String text) {
        page.awaitText(css, text);
    }

    public void awaitNo(String css) {
        page.awaitNo(css);
    }

    public void press(String css) {
        presses.click("find(arguments[0])", css);
    }

    public void pressText(String text) {
        presses.clickText(text);
    }

    public void fill(String css, String text) {
        page.until("find(arguments[0]).focus(); find(arguments[0]).select()", css);
        tab.insert(text);
    }

    public Object ask(String script) {
        return page.run(script);
    }

    /** Returns the current document's uncaught errors and violations of the content security policy. */
    public List<?> errors() {
        return (List<?>) page.run("return testErrors");
    }

    public void picture(Path file) {
        Page.savePicture(file, tab::screenshot);
    }

    private void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        tab.close();
        kill();
    }
}
