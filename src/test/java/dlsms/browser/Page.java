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

/** Runs scripts in the current tab, waits there, and sends input to it. */
final class Page implements AutoCloseable {

    private static final String HELPERS = resource("/browser/waits.js") + resource("/browser/presses.js");

    /** The errors of a script whose document was replaced while it ran. */
    private static final Pattern NAVIGATED = Pattern.compile("navigated|context|Promise was collected|active page");

    private final String address;
    private final Map<String, DevTools> tabs = new HashMap<>();

    private DevTools tab;
    private Duration patience = Duration.ofSeconds(20);

    /** @param address the browser's host and port for the DevTools protocol */
    Page(String address) {
        this.address = address;
    }

    /** Makes a tab the current one. A new tab gets the tests' scripts, for all its future documents too. */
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
        patience = limit;
    }

    /** Returns the value of {@link System#nanoTime} at which a wait that begins now fails. */
    long deadline() {
        return System.nanoTime() + patience.toNanos();
    }

    /** Clicks at a point of the window. Both events are sent at once, so that the page rarely changes between them. */
    void click(Object x, Object y) {
        var event = new HashMap<>(Map.of("type", "mousePressed", "x", x, "y", y, "button", "left", "clickCount", 1));
        var pressed = tab.send("Input.dispatchMouseEvent", event);
        event.put("type", "mouseReleased");
        tab.call("Input.dispatchMouseEvent", event);
        pressed.join();
    }

    /** Enters text into the focused field in one input event, as a phone's keyboard does with a word. */
    void insert(String text) {
        tab.call("Input.insertText", Map.of("text", text));
    }

    /** Runs the body of an async function once the document has loaded, and returns its result. */
    Object run(String body, Object... arguments) {
        return evaluate("testWaits.ready().then(() => (async function () {%s\n}).apply(window, %s))"
                .formatted(body, DevTools.JSON.toJson(arguments)));
    }

    /**
     * Runs the body of a function until none of its calls of {@code need} or {@code find} fails (waits.js), and returns
     * its result. The wait continues in the next document.
     */
    Object until(String body, Object... arguments) {
        String wait = """
                (() => {
                  const { all, isShown, textOf, need, find, until } = testWaits;
                  return until(() => (async function () {%s
                  }).apply(window, %s), %d);
                })()""".formatted(body, DevTools.JSON.toJson(arguments), patience.toMillis());
        var result = (Map<?, ?>) evaluate(wait);
        if (result.get("missing") instanceof String reason) {
            throw new ConditionTimeoutException("After %d s, %s".formatted(patience.toSeconds(), reason));
        }
        return result.get("value");
    }

    /** Returns the value of an expression, or of its promise. If the document is replaced, it runs in the new one. */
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
