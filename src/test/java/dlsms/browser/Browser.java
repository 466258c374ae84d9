package dlsms.browser;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * A window of a real headless Chromium. It connects only to this machine. Windows share one process, but each has its
 * own cookies, storage and cache, like an incognito window.
 *
 * <p>Selenium would need a driver and a browser start for each test, and Debian has no driver for Firefox.
 */
public final class Browser implements AutoCloseable {

    private final Chromium chromium;

    /** Absent if this window has the process and its default context to itself. */
    private final Optional<BrowserContext> context;

    private final Window window;
    private final List<ChromiumTab> tabs = new ArrayList<>();
    private final Queue<String> complaints = new ConcurrentLinkedQueue<>();
    private final Page page = new Page();
    private final Presses presses = new Presses(page);

    private ChromiumTab tab;

    /** False once a test has changed the context's settings, such as its permissions. */
    private boolean isContextReusable = true;

    private record Window(int width, int height, double pixelRatio) {}

    public Browser(int width, int height) {
        this(width, height, 1);
    }

    /** @param pixelRatio the device pixel ratio; 2 gives sharp screenshots, but rendering takes four times as long */
    public Browser(int width, int height, double pixelRatio) {
        this(Chromium.shared(), true, new Window(width, height, pixelRatio));
    }

    /** Starts the full Chromium, because the headless shell shows no notifications. */
    public static Browser withNotifications(int width, int height) {
        return new Browser(new Chromium(Chromium.FULL, Map.of()), false, new Window(width, height, 1));
    }

    /**
     * Starts a browser that presents a Kerberos ticket to Apache.
     *
     * @param ticket the environment variables that locate the ticket
     */
    public static Browser withTicket(int width, int height, Map<String, String> ticket) {
        return new Browser(new Chromium(Chromium.SHELL, ticket), false, new Window(width, height, 1));
    }

    private Browser(Chromium chromium, boolean isShared, Window window) {
        this.chromium = chromium;
        this.window = window;
        context = isShared ? Optional.of(chromium.takeContext()) : Optional.empty();
        openTab();
    }

    private void openTab() {
        Map<?, ?> target = callInContext("Target.createTarget", Map.of("url", "about:blank"));
        tabs.add(new ChromiumTab(
                chromium.connection,
                (String) target.get("targetId"),
                complaints::add,
                origin -> context.ifPresent(own -> own.visited(origin))));
        showTab(tabs.size() - 1);
        emulate(window, true);
        tab.call("Emulation.setTouchEmulationEnabled", Map.of("enabled", true));
    }

    private Map<?, ?> callInContext(String command, Map<String, ?> parameters) {
        return context.<Map<?, ?>>map(own -> own.call(command, parameters))
                .orElseGet(() -> chromium.connection.call(command, parameters));
    }

    /** Emulates a device, because a real window cannot be narrower than 500 pixels. */
    private void emulate(Window size, boolean isMobile) {
        var metrics = new HashMap<String, Object>(Map.of("width", size.width(), "height", size.height()));
        metrics.putAll(Map.of("deviceScaleFactor", size.pixelRatio(), "mobile", isMobile));
        tab.call("Emulation.setDeviceMetricsOverride", metrics);
    }

    public static boolean isThere() {
        return Files.isExecutable(Chromium.SHELL);
    }

    static boolean isWholeThere() {
        return Files.isExecutable(Chromium.FULL);
    }

    /** Opens a page and waits until it has loaded. The previous document is marked, to tell it from the new one. */
    public void open(URI address) {
        page.evaluate("window.isLeft = true");
        Map<?, ?> navigation = tab.call("Page.navigate", Map.of("url", address.toString()));
        // A response with an error status and without a body also counts as a page.
        if (navigation.get("errorText") instanceof String error && !error.endsWith("RESPONSE_CODE_FAILURE")) {
            throw new IllegalStateException("Cannot open " + address + ": " + error);
        }
        if (navigation.containsKey("loaderId")) { // absent if only the fragment has changed
            awaitThat("return !window.isLeft && document.readyState === 'complete'");
        } else {
            run("await new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)))");
        }
    }

    /** Waits until an element is visible. */
    public Element find(String css) {
        page.until("find(arguments[0])", css);
        return new Element(tab, page, css);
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

    /** Runs an action, and waits until the browser has loaded another page or reloaded this one. */
    public void awaitNavigation(Runnable action) {
        run("window.isOldPage = true");
        action.run();
        awaitThat("return !window.isOldPage");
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

    /** Returns the console's new errors and warnings, such as violations of the content security policy. */
    public List<String> complaints() {
        page.evaluate("0"); // earlier events arrive before the answer
        return Stream.generate(complaints::poll)
                .takeWhile(Objects::nonNull)
                // The page may ask for the progress of an import before it has begun or after a preview has ended.
                .filter(text -> !text.matches(".*/v1/imports/[^/ ]+ .*status of 404.*"))
                .toList();
    }

    /** Returns the page's accessibility violations, as reported by axe-core. */
    public List<String> barriers() {
        return AccessibilityCheck.of(page);
    }

    /** Returns the violations of one axe-core rule in a part of the page. */
    public List<String> barriers(String rule, String css) {
        return AccessibilityCheck.check(page, css, rule);
    }

    /** Saves a screenshot for manual inspection. Maven builds skip screenshots, which saves a minute. */
    public void picture(Path file) {
        Page.savePicture(file, () -> tab.capture("Page.captureScreenshot", Map.of()));
    }

    @Override
    public void close() {
        if (tabs.isEmpty()) {
            return; // the context may belong to another window by now
        }
        tabs.forEach(ChromiumTab::close);
        tabs.clear();
        context.ifPresentOrElse(isContextReusable ? chromium::giveBack : BrowserContext::dispose, chromium::close);
    }

    /** Replaces the text of a field by typing. */
    public void fill(String css, String text) {
        new Element(tab, page, css).fill(text);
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
    public void keys(String... keys) {
        Keys.type(tab, String.join("", keys));
    }

    /** Drags an element, holding it briefly first as a finger would. */
    public void drag(String css, int right, int down) {
        // Centre the element, because the drop position must also be within the window.
        var middle = (List<?>) page.until("""
                find(arguments[0]).scrollIntoView({ block: 'center' });
                const box = find(arguments[0]).getBoundingClientRect();
                return [box.x + box.width / 2, box.y + box.height / 2].map(Math.floor);
                """, css);
        drag((Long) middle.getFirst(), (Long) middle.getLast(), right, down);
    }

    /** Drags from a position in the window. */
    public void drag(long x, long y, long right, long down) {
        tab.mouse("mousePressed", x, y);
        rest();
        tab.mouse("mouseMoved", x + right, y + down);
        tab.mouse("mouseReleased", x + right, y + down);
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
        emulate(new Window(width, height, 1), false);
    }

    /** Returns whether the page scrolls horizontally. */
    public boolean isWiderThanWindow() {
        return Boolean.TRUE.equals(
                page.evaluate("document.documentElement.scrollWidth > document.documentElement.clientWidth"));
    }

    /** Prints the page to a PDF file. */
    public void print(Path file) {
        try {
            Files.write(file, tab.capture("Page.printToPDF", Map.of("preferCSSPageSize", true)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a DevTools protocol command, for example to simulate a slow network. */
    public Map<?, ?> tell(String command, Map<String, Object> parameters) {
        if (!command.startsWith("Browser.")) {
            return tab.call(command, parameters);
        }
        isContextReusable = false;
        return callInContext(command, parameters);
    }

    /**
     * Opens a new tab and switches to it.
     *
     * @return the number of the previous tab
     */
    public int anotherTab() {
        int before = tabs.indexOf(tab);
        openTab();
        return before;
    }

    public void showTab(int number) {
        tab = tabs.get(number);
        tab.call("Page.bringToFront", Map.of());
        page.use(tab);
    }

    /** Presses the browser's Back button, and waits until the current history entry has been left. */
    public void back() {
        Map<?, ?> history = tab.call("Page.getNavigationHistory", Map.of());
        int previous = ((Long) history.get("currentIndex")).intValue() - 1;
        var entry = (Map<?, ?>) ((List<?>) history.get("entries")).get(previous);
        run("window.isLeft = true; addEventListener('popstate', () => { window.isLeft = false; }, { once: true })");
        tab.call("Page.navigateToHistoryEntry", Map.of("entryId", entry.get("id")));
        awaitThat("return !window.isLeft");
    }

    /** Switches to the dark colour scheme. */
    public void goDark() {
        var dark = Map.of("name", "prefers-color-scheme", "value", "dark");
        tab.call("Emulation.setEmulatedMedia", Map.of("features", List.of(dark)));
    }

    /** Types a number and Enter as a card scanner does. The keys carry their times, so load changes nothing. */
    public void scan(String id) {
        double seconds = System.currentTimeMillis() / 1000.0;
        for (String text : (id + "\r").split("")) {
            seconds += 0.005;
            String key = text.equals("\r") ? "Enter" : text;
            for (String type : new String[] {"keyDown", "keyUp"}) {
                tell("Input.dispatchKeyEvent", Map.of("type", type, "key", key, "text", text, "timestamp", seconds));
            }
        }
    }
}
