package dlsms.browser;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.openqa.selenium.JavascriptException;

/** Runs scripts, waits for conditions and sends input in the current tab. */
final class Page implements AutoCloseable {

    private static final String HELPERS = resource("/browser/waits.js") + resource("/browser/presses.js");

    /** Matches the errors that occur when a navigation interrupts a script. */
    private static final Pattern NAVIGATED = Pattern.compile("navigated|context|Promise was collected|active page");

    private final String address;
    private final Map<String, DevTools> tabs = new HashMap<>();

    private DevTools tab;
    private Duration timeout = Duration.ofSeconds(20);

    /** @param address the browser's host and port for the DevTools protocol */
    Page(String address) {
        this.address = address;
    }

    /** Makes a tab the current one. On first use, installs the test helper scripts for all of its documents. */
    void use(String handle) {
        if (!tabs.containsKey(handle)) {
            var added = new DevTools(address, handle);
            tabs.put(handle, added);
            added.call("Page.enable", Map.of());
            added.call("Page.addScriptToEvaluateOnNewDocument", Map.of("source", HELPERS, "runImmediately", true));
        }
        tab = tabs.get(handle);
    }

    static String resource(String name) {
        try (var script = Page.class.getResourceAsStream(name)) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void waitAtMost(Duration limit) {
        timeout = limit;
    }

    /** Returns the {@link System#nanoTime} at which a wait that starts now times out. */
    long deadline() {
        return System.nanoTime() + timeout.toNanos();
    }

    /** Clicks at a point of the window. Both events are sent at once, so that the page rarely changes between them. */
    void click(Object x, Object y) {
        var event = new HashMap<>(Map.of("type", "mousePressed", "x", x, "y", y, "button", "left", "clickCount", 1));
        var pressed = tab.send("Input.dispatchMouseEvent", event);
        event.put("type", "mouseReleased");
        tab.call("Input.dispatchMouseEvent", event);
        pressed.join();
    }

    /** Inserts text into the focused field with one input event, as a phone's keyboard inserts a word. */
    void insert(String text) {
        tab.call("Input.insertText", Map.of("text", text));
    }

    /** Runs the body of an async function once the document has loaded, and returns its result. */
    Object run(String body, Object... arguments) {
        return evaluate("testWaits.ready().then(() => (async function () {%s\n}).apply(window, %s))"
                .formatted(body, DevTools.JSON.toJson(arguments)));
    }

    /**
     * Retries a function body until all its {@code need} and {@code find} calls (waits.js) succeed, and returns its
     * result. The wait continues across navigations.
     */
    Object until(String body, Object... arguments) {
        String wait = """
                (() => {
                  const { all, isShown, textOf, need, find, until } = testWaits;
                  return until(() => (async function () {%s
                  }).apply(window, %s), %d);
                })()""".formatted(body, DevTools.JSON.toJson(arguments), timeout.toMillis());
        var result = (Map<?, ?>) evaluate(wait);
        if (result.get("missing") instanceof String reason) {
            throw new ConditionTimeoutException("After %d s, %s".formatted(timeout.toSeconds(), reason));
        }
        return result.get("value");
    }

    /** Evaluates an expression, awaiting it if it is a promise. If the page navigates, retries in the new document. */
    Object evaluate(String expression) {
        long deadline = deadline();
        while (true) {
            try {
                return valueOf(tab.call(
                        "Runtime.evaluate",
                        Map.of("expression", expression, "awaitPromise", true, "returnByValue", true)));
            } catch (DevTools.Refused e) {
                if (!NAVIGATED.matcher(e.getMessage()).find() || System.nanoTime() > deadline) {
                    throw e;
                }
            }
        }
    }

    private static Object valueOf(Map<?, ?> answer) {
        if (answer.get("exceptionDetails") instanceof Map<?, ?> details) {
            throw new JavascriptException(String.valueOf(details.get("exception")));
        }
        return ((Map<?, ?>) answer.get("result")).get("value");
    }

    @Override
    public void close() {
        tabs.values().forEach(DevTools::close);
    }
}
