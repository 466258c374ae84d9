package dlsms.browser;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A tab of Chromium, controlled through the DevTools protocol. */
final class ChromiumTab implements Tab, AutoCloseable {

    private static final Set<String> COMPLAINT_LEVELS = Set.of("warning", "error", "assert");

    private final DevTools connection;
    private final String session;
    private final Consumer<String> complaints;
    private final Consumer<String> origins;

    /**
     * @param complaints receives the console's errors and warnings, on the connection's thread
     * @param origins receives the origin of each document from a server, on the same thread
     */
    ChromiumTab(DevTools connection, String target, Consumer<String> complaints, Consumer<String> origins) {
        this.connection = connection;
        this.complaints = complaints;
        this.origins = origins;
        session = (String) connection
                .call("Target.attachToTarget", Map.of("targetId", target, "flatten", true))
                .get("sessionId");
        connection.listen(session, this::onEvent);
        List.of("Page.enable", "Runtime.enable", "Log.enable").forEach(command -> call(command, Map.of()));
        call("Page.addScriptToEvaluateOnNewDocument", Map.of("source", Page.HELPERS, "runImmediately", true));
    }

    private void onEvent(String name, Map<?, ?> event) {
        if (name.equals("Page.javascriptDialogOpening") && event.get("type").equals("beforeunload")) {
            connection.send(session, "Page.handleJavaScriptDialog", Map.of("accept", true));
        } else if (name.equals("Runtime.executionContextCreated")
                && event.get("context") instanceof Map<?, ?> document
                && document.get("origin") instanceof String origin
                && origin.startsWith("http")) {
            origins.accept(origin);
        } else if (name.equals("Runtime.exceptionThrown")) {
            complaints.accept(event.get("exceptionDetails").toString());
        } else if (name.equals("Runtime.consoleAPICalled") && COMPLAINT_LEVELS.contains(event.get("type"))) {
            complaints.accept(event.get("args").toString());
        } else if (name.equals("Log.entryAdded")
                && event.get("entry") instanceof Map<?, ?> entry
                && COMPLAINT_LEVELS.contains(entry.get("level"))) {
            complaints.accept(entry.get("url") + " " + entry.get("text"));
        }
    }

    Map<?, ?> call(String command, Map<String, ?> parameters) {
        return connection.call(session, command, parameters);
    }

    @Override
    public Object evaluate(String expression) {
        Map<?, ?> answer =
                call("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
        if (answer.get("exceptionDetails") instanceof Map<?, ?> details) {
            throw new IllegalStateException("The script failed: " + details.get("exception"));
        }
        return ((Map<?, ?>) answer.get("result")).get("value");
    }

    /** Sends both events at once, so that the page rarely changes between them. */
    @Override
    public void click(Object x, Object y) {
        var pressed = connection.send(session, "Input.dispatchMouseEvent", leftButton("mousePressed", x, y));
        mouse("mouseReleased", x, y);
        pressed.join();
    }

    /** Presses, moves or releases the left mouse button. */
    void mouse(String type, Object x, Object y) {
        call("Input.dispatchMouseEvent", leftButton(type, x, y));
    }

    private static Map<String, ?> leftButton(String type, Object x, Object y) {
        return Map.of("type", type, "x", x, "y", y, "button", "left", "clickCount", 1);
    }

    /** Causes one input event, as a phone's keyboard does when it inserts a word. */
    @Override
    public void insert(String text) {
        call("Input.insertText", Map.of("text", text));
    }

    /** Returns the file that a command such as {@code Page.captureScreenshot} produces. */
    byte[] capture(String command, Map<String, ?> parameters) {
        return Base64.getDecoder().decode(call(command, parameters).get("data").toString());
    }

    @Override
    public void close() {
        connection.stopListening(session);
    }
}
