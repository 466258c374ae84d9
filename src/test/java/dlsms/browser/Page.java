package dlsms.browser;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;

/** Runs scripts, waits for conditions and sends input in the current tab. */
final class Page {

    static final String HELPERS = resource("/browser/waits.js") + resource("/browser/presses.js");

    /** Matches the errors that occur when a navigation interrupts a script. */
    private static final Pattern NAVIGATED =
            Pattern.compile("navigated|context|Promise was collected|active page|destroyed");

    private Tab tab;
    private Duration timeout = Duration.ofSeconds(20);

    void use(Tab current) {
        tab = current;
    }

    static void savePicture(Path file, Supplier<byte[]> screenshot) {
        try {
            Files.createDirectories(file.getParent());
            if (!Boolean.getBoolean("dlsms.withoutPictures")) {
                Files.write(file, screenshot.get());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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

    void click(Object x, Object y) {
        tab.click(x, y);
    }

    void insert(String text) {
        tab.insert(text);
    }

    void awaitText(String css, String text) {
        until("""
                const [css, text] = arguments;
                need(all(css).some(each => textOf(each).includes(text)),
                  () => `no ${css} shows "${text}". They have: ${JSON.stringify(all(css).map(textOf))}`);
                """, css, text);
    }

    void awaitNo(String css) {
        until("need(all(arguments[0]).length === 0, () => `${arguments[0]} is still there`)", css);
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
                return tab.evaluate(expression);
            } catch (DevTools.Refused e) {
                if (!NAVIGATED.matcher(e.getMessage()).find() || System.nanoTime() > deadline) {
                    throw e;
                }
            }
        }
    }
}
