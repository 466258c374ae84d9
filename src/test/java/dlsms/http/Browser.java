package dlsms.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.remote.CapabilityType;

/** A real Chromium without a screen. It connects to nothing but this machine. */
public final class Browser implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Path DRIVER = Path.of("/usr/bin/chromedriver");

    /**
     * Chromium without its own windows. Each start takes a third of the processor time. The script in /usr/bin would
     * stand between it and the driver, which could then not kill it.
     */
    private static final Path SHELL = Path.of("/usr/lib/chromium/chromium-headless-shell");

    private static final Path WHOLE = Path.of("/usr/bin/chromium");

    /** Debian's script for the whole browser has the same limit. Below it a page can lack memory. */
    private static final long SHARED_MEMORY_BYTES_MIN = 4_080_218_931L;

    private static final String AXE = axe();

    private final ChromeDriver driver;

    /** @param profile an empty folder */
    public Browser(Path profile, int width, int height) {
        this(profile, width, height, 1);
    }

    /** @param pixelRatio 2: sharp pictures. Drawing takes four times as long */
    Browser(Path profile, int width, int height, double pixelRatio) {
        this(SHELL, profile, new Window(width, height, pixelRatio), Map.of());
    }

    /** The whole Chromium, because the smaller one shows no notifications. */
    static Browser withNotifications(Path profile, int width, int height) {
        return new Browser(WHOLE, profile, new Window(width, height, 1), Map.of());
    }

    /** @param ticket variables with which it finds a ticket of Kerberos, which it shows to Apache */
    static Browser withTicket(Path profile, int width, int height, Map<String, String> ticket) {
        return new Browser(SHELL, profile, new Window(width, height, 1), ticket);
    }

    private record Window(int width, int height, double pixelRatio) {}

    private Browser(Path program, Path profile, Window window, Map<String, String> environment) {
        var options = new ChromeOptions();
        options.setBinary(program.toFile());
        options.setCapability(CapabilityType.BROWSER_NAME, program.equals(SHELL) ? "chrome-headless-shell" : "chrome");
        if (Path.of("/dev/shm").toFile().getUsableSpace() < SHARED_MEMORY_BYTES_MIN) {
            options.addArguments("--disable-dev-shm-usage"); // files below /tmp instead
        }
        options.addArguments(
                "--headless=new",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-renderer-backgrounding", // the page has the same priority all the time
                "--lang=en-GB",
                "--auth-server-allowlist=127.0.0.1",
                "--user-data-dir=" + profile,
                "--window-size=" + window.width() + "," + window.height());
        // A window is never narrower than 500 pixels.
        options.setExperimentalOption(
                "mobileEmulation",
                Map.of(
                        "deviceMetrics",
                        Map.of("width", window.width(), "height", window.height(), "pixelRatio", window.pixelRatio())));
        var log = new LoggingPreferences();
        log.enable(LogType.BROWSER, java.util.logging.Level.ALL);
        options.setCapability("goog:loggingPrefs", log);
        var service = new ChromeDriverService.Builder()
                .usingDriverExecutable(DRIVER.toFile())
                .withEnvironment(environment)
                .build();
        driver = new ChromeDriver(service, options);
    }

    public static boolean isThere() {
        return Files.isExecutable(SHELL) && Files.isExecutable(DRIVER);
    }

    static boolean isWholeThere() {
        return Files.isExecutable(WHOLE) && Files.isExecutable(DRIVER);
    }

    /**
     * The driver sometimes comes back while the page before is still there. Who then presses something presses it
     * there, and another page would never come. So the page before is marked, and gone when the mark is.
     */
    public void open(URI page) {
        boolean staysThere = page.getFragment() != null && page.toString().startsWith(withoutFragment() + "#");
        driver.executeScript("window.isLeft = true");
        driver.get(page.toString());
        await().until(() -> staysThere
                || Boolean.TRUE.equals(
                        driver.executeScript("return !window.isLeft && document.readyState === 'complete'")));
    }

    private String withoutFragment() {
        return driver.getCurrentUrl().split("#", 2)[0];
    }

    /** Waits until it is there and can be seen. */
    public WebElement find(String css) {
        return await().until(() -> all(css).filter(WebElement::isDisplayed).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    /** Waits until an element of this kind says so. */
    public void await(String css, String text) {
        await().untilAsserted(() -> ElementTexts.assertOneContains(driver, css, text));
    }

    /** Returns what each element of a kind says. */
    List<String> texts(String css) {
        return all(css).map(WebElement::getText).toList();
    }

    public void awaitNo(String css) {
        await().until(() -> all(css).findAny().isEmpty());
    }

    private Stream<WebElement> all(String css) {
        return driver.findElements(By.cssSelector(css)).stream();
    }

    // The page may replace an element between two looks at it. Each look keeps three processes busy, so the pauses
    // grow.
    private static ConditionFactory await() {
        return Awaitility.await()
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval((count, previous) -> Duration.ofMillis(Math.min(10 + 10L * count, 100)))
                .ignoreExceptionsInstanceOf(StaleElementReferenceException.class);
    }

    public void press(String css) {
        untilItCounts(() -> await().until(() -> hits(find(css))));
    }

    /** The driver clicks at a place. If new data moves the element in that moment, the click misses it. */
    private boolean hits(WebElement element) {
        driver.executeScript(
                "const aimedAt = arguments[0].closest('select') ?? arguments[0]; window.hasMissed = false;"
                        + "addEventListener('click', event => { window.hasMissed = !aimedAt.contains(event.target); },"
                        + " { capture: true, once: true });",
                element);
        element.click();
        return !Boolean.TRUE.equals(driver.executeScript("return window.hasMissed"));
    }

    /** Presses Enter, wherever the page's focus is. */
    void enter() {
        untilItCounts(() -> keys(Keys.ENTER));
    }

    /** Once more, where the page shows that it came too soon after the last one: people do the same. */
    private void untilItCounts(Runnable press) {
        press.run();
        while (Boolean.TRUE.equals(driver.executeScript("return document.querySelector('[data-too-soon]') !== null"))) {
            awaitNo("[data-too-soon]");
            press.run();
        }
    }

    /** For as long as people need to see what has changed. */
    void rest() {
        run("await new Promise(resolve => setTimeout(resolve, 600))");
    }

    public String text() {
        return driver.findElement(By.tagName("body")).getText();
    }

    /** Errors and warnings of the page, such as what its security policy forbids. */
    List<String> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= java.util.logging.Level.WARNING.intValue())
                .map(Object::toString)
                .toList();
    }

    /** What keeps people from using the page who can't see it well, or use no mouse: as axe-core names it. */
    public List<String> barriers() {
        if (!Boolean.TRUE.equals(driver.executeScript("return 'axe' in window"))) {
            driver.executeScript(AXE);
        }
        // Colours that are still changing have a contrast that nobody reads.
        Object found = driver.executeAsyncScript("const done = arguments[arguments.length - 1];"
                + "const changes = (document.getAnimations?.() ?? [])"
                + ".filter(each => each.effect.getComputedTiming().endTime < Infinity);"
                + "Promise.allSettled(changes.map(each => each.finished)).then(() => "
                + "axe.run(document, { resultTypes: ['violations'] })).then(result => done(result.violations"
                + ".flatMap(each => each.nodes.map(node => each.id + ': ' + node.html + ' ' + node.failureSummary))),"
                + " error => done([String(error)]))");
        return ((List<?>) found).stream().map(Object::toString).toList();
    }

    private static String axe() {
        try (var script = Browser.class.getResourceAsStream("/axe.min.js")) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A picture of the page, for people who look at what a test has seen. Maven makes none, to save a minute. */
    public void picture(Path file) {
        try {
            Files.createDirectories(file.getParent());
            if (!Boolean.getBoolean("dlsms.withoutPictures")) {
                Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        driver.quit();
    }

    /** Types it in place of what stood there; once more, where the page has drawn the field anew meanwhile. */
    public void fill(String css, String text) {
        await().until(() -> {
            WebElement field = find(css);
            field.clear();
            field.sendKeys(text);
            return true;
        });
    }

    /** Fields for dates and times take no text as it is written. */
    void set(String css, String value) {
        find(css);
        driver.executeScript(
                "const field = document.querySelector(arguments[0]); field.value = arguments[1];"
                        + "field.dispatchEvent(new Event('input', { bubbles: true }));"
                        + "field.dispatchEvent(new Event('change', { bubbles: true }));",
                css,
                value);
    }

    /** The button or link that says exactly this. A dialog covers what is behind it. */
    public void pressText(String text) {
        String found = "const open = document.querySelector('dialog[open]') ?? document;"
                + "const one = [...open.querySelectorAll('button, a')].find(each => !each.disabled"
                + " && each.checkVisibility() && each.innerText.trim() === arguments[0]);"
                + "one?.click(); return Boolean(one);";
        await().until(() -> (Boolean) driver.executeScript(found, text));
    }

    /** Presses keys, wherever the page's focus is. */
    void keys(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** As with a finger, which rests for a moment before it moves something. */
    void drag(String css, int right, int down) {
        WebElement held = find(css);
        // The place where it is dropped has to be within the window as well.
        driver.executeScript("arguments[0].scrollIntoView({ block: 'center' })", held);
        new Actions(driver)
                .clickAndHold(held)
                .pause(Duration.ofMillis(600))
                .moveByOffset(right, down)
                .release()
                .perform();
    }

    /** What a script in the page returns. */
    public Object ask(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    /** Runs a script in the page; it may wait for something. @return what it returns */
    Object run(String script, Object... arguments) {
        return driver.executeAsyncScript(
                "const done = arguments[arguments.length - 1];(async () => {" + script + "})().then(done,"
                        + " error => done('failed: ' + error));",
                arguments);
    }

    /** Another window, of the same page. */
    public void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Whether somebody has to scroll sideways. */
    public boolean isWiderThanWindow() {
        return Boolean.TRUE.equals(driver.executeScript(
                "return document.documentElement.scrollWidth > document.documentElement.clientWidth"));
    }

    byte[] pictureOf(WebElement element) {
        return element.getScreenshotAs(OutputType.BYTES);
    }

    /** What comes out of the printer. */
    void print(Path file) {
        var pdf = driver.executeCdpCommand("Page.printToPDF", Map.of("preferCSSPageSize", true))
                .get("data");
        try {
            Files.write(file, Base64.getDecoder().decode(pdf.toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until a script in the page returns true. */
    public void awaitThat(String script) {
        await().until(() -> Boolean.TRUE.equals(driver.executeScript(script)));
    }

    /** Sends a command of the browser's own protocol, such as for a slow network. */
    Map<String, Object> tell(String command, Map<String, Object> parameters) {
        return driver.executeCdpCommand(command, parameters);
    }

    /** Opens another tab, which is shown from now on. @return the one that was shown until now */
    String anotherTab() {
        String before = driver.getWindowHandle();
        driver.switchTo().newWindow(WindowType.TAB);
        return before;
    }

    void showTab(String tab) {
        driver.switchTo().window(tab);
    }

    void back() {
        driver.navigate().back();
    }

    /** As on a device whose owner likes dark pages. */
    public void goDark() {
        var dark = Map.of("name", "prefers-color-scheme", "value", "dark");
        driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(dark)));
    }
}
