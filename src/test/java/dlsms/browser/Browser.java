package dlsms.browser;

import dlsms.tier.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.remote.CapabilityType;

/** A real headless Chromium. It connects only to this machine. */
public final class Browser implements AutoCloseable {

    private static final Path DRIVER = Path.of("/usr/bin/chromedriver");

    /**
     * Chromium's headless shell, which starts in a third of the full browser's CPU time. This is the binary itself,
     * because the driver could not kill it through the wrapper script in /usr/bin.
     */
    private static final Path SHELL = Path.of("/usr/lib/chromium/chromium-headless-shell");

    private static final Path WHOLE = Path.of("/usr/bin/chromium");

    /** The minimum free space in /dev/shm, as in Debian's wrapper script. With less, a page can run out of memory. */
    private static final long SHARED_MEMORY_BYTES_MIN = 4_080_218_931L;

    private final ChromeDriver driver;
    private final Map<String, ChromiumTab> tabs = new HashMap<>();
    private final Page page = new Page();
    private final Presses presses = new Presses(page);

    /** @param profile an empty folder for the browser's profile */
    public Browser(Path profile, int width, int height) {
        this(profile, width, height, 1);
    }

    /** @param pixelRatio the device pixel ratio; 2 gives sharp screenshots, but rendering takes four times as long */
    public Browser(Path profile, int width, int height, double pixelRatio) {
        this(SHELL, profile, new Window(width, height, pixelRatio), Map.of());
    }

    /** Starts the full Chromium, because the headless shell shows no notifications. */
    public static Browser withNotifications(Path profile, int width, int height) {
        return new Browser(WHOLE, profile, new Window(width, height, 1), Map.of());
    }

    /**
     * Starts a browser that presents a Kerberos ticket to Apache.
     *
     * @param ticket the environment variables that locate the ticket
     */
    public static Browser withTicket(Path profile, int width, int height, Map<String, String> ticket) {
        return new Browser(SHELL, profile, new Window(width, height, 1), ticket);
    }

    private record Window(int width, int height, double pixelRatio) {}

    private Browser(Path program, Path profile, Window window, Map<String, String> environment) {
        Tier.requireSlowTier("a browser");
        var service = new ChromeDriverService.Builder()
                .usingDriverExecutable(DRIVER.toFile())
                .withEnvironment(environment)
                .build();
        driver = new ChromeDriver(service, options(program, profile, window));
        use(driver.getWindowHandle());
    }

    private void use(String handle) {
        var chromium = (Map<?, ?>) driver.getCapabilities().getCapability("goog:chromeOptions");
        page.use(tabs.computeIfAbsent(handle, _ -> new ChromiumTab((String) chromium.get("debuggerAddress"), handle)));
    }

    private static ChromeOptions options(Path program, Path profile, Window window) {
        var options = new ChromeOptions();
        options.setBinary(program.toFile());
        options.setCapability(CapabilityType.BROWSER_NAME, program.equals(SHELL) ? "chrome-headless-shell" : "chrome");
        if (Path.of("/dev/shm").toFile().getUsableSpace() < SHARED_MEMORY_BYTES_MIN) {
            options.addArguments("--disable-dev-shm-usage"); // uses files in /tmp instead
        }
        options.addArguments(
                "--headless=new",
                "--no-sandbox",
                "--disable-gpu",
                "--in-process-gpu", // fewer processes to start, and fewer messages between them
                "--enable-features=NetworkServiceInProcess2",
                "--force-prefers-reduced-motion", // avoids rendering transitions
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-renderer-backgrounding", // keeps the page's priority constant
                "--lang=en-GB",
                "--auth-server-allowlist=127.0.0.1",
                "--user-data-dir=" + profile,
                "--window-size=" + window.width() + "," + window.height());
        // Emulate a device, because a real window cannot be narrower than 500 pixels.
        options.setExperimentalOption(
                "mobileEmulation",
                Map.of(
                        "deviceMetrics",
                        Map.of("width", window.width(), "height", window.height(), "pixelRatio", window.pixelRatio())));
        var log = new LoggingPreferences();
        log.enable(LogType.BROWSER, java.util.logging.Level.ALL);
        options.setCapability("goog:loggingPrefs", log);
        return options;
    }

    public static boolean isThere() {
        return Files.isExecutable(SHELL) && Files.isExecutable(DRIVER);
    }

    static boolean isWholeThere() {
        return Files.isExecutable(WHOLE) && Files.isExecutable(DRIVER);
    }

    /**
     * Opens a page and waits until it has loaded. The driver sometimes returns while the previous document is still
     * shown, so this method marks that document and waits for it to disappear.
     */
    public void open(URI address) {
        String here = (String) page.evaluate("window.isLeft = true; location.href.split('#')[0]");
        driver.get(address.toString());
        if (address.getFragment() == null || !address.toString().startsWith(here + "#")) {
            awaitThat("return !window.isLeft && document.readyState === 'complete'");
        }
    }

    /** Waits until an element is visible. */
    public Element find(String css) {
        page.until("find(arguments[0])", css);
        return new Element(driver, page, css);
    }

    /** Waits until the visible text of an element that matches the selector contains the given text. */
    public void await(String css, String text) {
        page.awaitText(css, text);
    }

    /** Returns the visible text of each element that matches the selector. */
    public List<String> texts(String css) {
        return ((List<?>) page.until("return all(arguments[0]).map(textOf)", css))
                .stream().map(Object::toString).toList();
    }

    public void awaitNo(String css) {
        page.awaitNo(css);
    }

    /** Waits until a script in the page returns true. */
    public void awaitThat(String script) {
        page.until(
                "need(await (() => {" + script + "\n})() === true, () => `this is not true: ${arguments[0]}`)", script);
    }

    /** Waits until the page's GET requests have been answered. Ending the session earlier would make them fail. */
    public void awaitResponses() {
        page.until("testPresses.needResponses()");
    }

    /** Sets the timeout of waits, for tests that expect a failure. */
    void waitAtMost(Duration limit) {
        page.waitAtMost(limit);
    }

    /**
     * Clicks an element with real input events. Fails if it stays covered or disabled, or if the page ignores the
     * click.
     */
    public void press(String css) {
        presses.click("find(arguments[0])", css);
    }

    /** Clicks the button or link with exactly this text. If a dialog is open, searches only the dialog. */
    public void pressText(String text) {
        presses.clickText(text);
    }

    /** Presses Enter on the focused element. Fails if the page ignores it. */
    public void enter() {
        presses.key(() -> keys(Keys.ENTER));
    }

    /** Waits about as long as a person needs to notice a change. */
    public void rest() {
        run("await new Promise(resolve => setTimeout(resolve, 600))");
    }

    public String text() {
        return (String) page.until("return textOf(document.body)");
    }

    /** Returns the console's errors and warnings, such as violations of the content security policy. */
    public List<String> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= java.util.logging.Level.WARNING.intValue())
                .map(Object::toString)
                // The page may ask for the progress of an import before it has begun or after a preview has ended.
                .filter(text -> !text.matches(".*/v1/imports/[^/ ]+ .*status of 404.*"))
                .toList();
    }

    /** Returns the page's accessibility violations, as reported by axe-core. */
    public List<String> barriers() {
        return Barriers.of(page);
    }

    /** Saves a screenshot for manual inspection. Maven builds skip screenshots, which saves a minute. */
    public void picture(Path file) {
        Page.savePicture(file, () -> driver.getScreenshotAs(OutputType.BYTES));
    }

    @Override
    public void close() {
        tabs.values().forEach(ChromiumTab::close);
        driver.quit();
    }

    /** Replaces the text of a field by typing. */
    public void fill(String css, String text) {
        new Element(driver, page, css).fill(text);
    }

    /** Sets the value of a field whose text cannot simply be typed, such as a date or a time. */
    public void set(String css, String value) {
        page.until("""
                find(arguments[0]);
                const field = document.querySelector(arguments[0]);
                field.value = arguments[1];
                field.dispatchEvent(new Event('input', { bubbles: true }));
                field.dispatchEvent(new Event('change', { bubbles: true }));
                """, css, value);
    }

    /** Sends keys to the focused element. */
    public void keys(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Drags an element, holding it briefly first as a finger would. */
    public void drag(String css, int right, int down) {
        // Centre the element, because the drop position must also be within the window.
        page.until("find(arguments[0]).scrollIntoView({ block: 'center' })", css);
        new Actions(driver)
                .clickAndHold(new Element(driver, page, css).webElement())
                .pause(Duration.ofMillis(600))
                .moveByOffset(right, down)
                .release()
                .perform();
    }

    /** Runs a script in the page, and returns its result. */
    public Object ask(String script, Object... arguments) {
        return page.run(script, arguments);
    }

    /**
     * Runs a script in the page, and returns its result or, if it throws, the error as text. It may use {@code await}.
     */
    public Object run(String script, Object... arguments) {
        return page.run("try {" + script + "\n} catch (error) { return 'failed: ' + error; }", arguments);
    }

    /** Resizes the viewport without reloading the page. */
    public void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Returns whether the page scrolls horizontally. */
    public boolean isWiderThanWindow() {
        return Boolean.TRUE.equals(
                page.evaluate("document.documentElement.scrollWidth > document.documentElement.clientWidth"));
    }

    /** Prints the page to a PDF file. */
    public void print(Path file) {
        var pdf = driver.executeCdpCommand("Page.printToPDF", Map.of("preferCSSPageSize", true))
                .get("data");
        try {
            Files.write(file, Base64.getDecoder().decode(pdf.toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a DevTools protocol command, for example to simulate a slow network. */
    public Map<String, Object> tell(String command, Map<String, Object> parameters) {
        return driver.executeCdpCommand(command, parameters);
    }

    /**
     * Opens a new tab and switches to it.
     *
     * @return the handle of the previous tab
     */
    public String anotherTab() {
        String before = driver.getWindowHandle();
        driver.switchTo().newWindow(WindowType.TAB);
        use(driver.getWindowHandle());
        return before;
    }

    public void showTab(String tab) {
        driver.switchTo().window(tab);
        use(tab);
    }

    public void back() {
        driver.navigate().back();
    }

    /** Switches to the dark colour scheme. */
    public void goDark() {
        var dark = Map.of("name", "prefers-color-scheme", "value", "dark");
        driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(dark)));
    }
}
