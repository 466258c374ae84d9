package dlsms.browser;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.openqa.selenium.JavascriptException;

/** A tab of Chromium, controlled through the DevTools protocol. */
final class ChromiumTab implements Tab, AutoCloseable {

    private final DevTools connection;

    /** @param address the browser's host and port for the DevTools protocol */
    ChromiumTab(String address, String handle) {
        connection = new DevTools(URI.create("ws://" + address + "/devtools/page/" + handle));
        connection.call("Page.enable", Map.of());
        connection.call(
                "Page.addScriptToEvaluateOnNewDocument", Map.of("source", Page.HELPERS, "runImmediately", true));
    }

    @Override
    public Object evaluate(String expression) {
        Map<?, ?> answer = connection.call(
                "Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
        if (answer.get("exceptionDetails") instanceof Map<?, ?> details) {
            throw new JavascriptException(String.valueOf(details.get("exception")));
        }
        return ((Map<?, ?>) answer.get("result")).get("value");
    }

    /** Sends both events at once, so that the page rarely changes between them. */
    @Override
    public void click(Object x, Object y) {
        var event = new HashMap<>(Map.of("type", "mousePressed", "x", x, "y", y, "button", "left", "clickCount", 1));
        var pressed = connection.send("Input.dispatchMouseEvent", event);
        event.put("type", "mouseReleased");
        connection.call("Input.dispatchMouseEvent", event);
        pressed.join();
    }

    /** Causes one input event, as a phone's keyboard does when it inserts a word. */
    @Override
    public void insert(String text) {
        connection.call("Input.insertText", Map.of("text", text));
    }

    @Override
    public void close() {
        connection.close();
    }
}
