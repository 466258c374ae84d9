package dlsms.browser;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The first tab of Firefox, controlled through WebDriver BiDi. */
final class FirefoxTab implements Tab, AutoCloseable {

    private final DevTools connection = new DevTools(this::write);
    private final WebSocket socket;
    private final Object context;

    /** @param preload a script that runs in each document before the page's own */
    FirefoxTab(URI session, String preload) {
        socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(session, new Reader())
                .orTimeout(DevTools.ANSWER_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
        connection.call("session.new", Map.of("capabilities", Map.of()));
        var tabs =
                (List<?>) connection.call("browsingContext.getTree", Map.of()).get("contexts");
        context = ((Map<?, ?>) tabs.getFirst()).get("context");
        connection.call(
                "script.addPreloadScript", Map.of("functionDeclaration", "() => {" + Page.HELPERS + preload + "}"));
    }

    private void write(String message) {
        socket.sendText(message, true).join();
    }

    private final class Reader implements WebSocket.Listener {

        private final StringBuilder received = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
            received.append(part);
            if (isLast) {
                connection.receive(received.toString());
                received.setLength(0);
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
            connection.fail(new IOException("Firefox closed the connection with status " + status));
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            connection.fail(error);
        }
    }

    void open(URI address) {
        connection.call("browsingContext.navigate", Map.of("context", context, "url", address, "wait", "complete"));
    }

    void resize(int width, int height) {
        var viewport = Map.of("width", width, "height", height);
        connection.call("browsingContext.setViewport", Map.of("context", context, "viewport", viewport));
    }

    byte[] screenshot() {
        Map<?, ?> answer = connection.call("browsingContext.captureScreenshot", Map.of("context", context));
        return Base64.getDecoder().decode(answer.get("data").toString());
    }

    @Override
    public Object evaluate(String expression) {
        String asJson = "Promise.resolve(" + expression + ").then((value) => JSON.stringify(value ?? null))";
        Map<?, ?> answer = connection.call(
                "script.evaluate",
                Map.of("expression", asJson, "awaitPromise", true, "target", Map.of("context", context)));
        if (answer.get("exceptionDetails") instanceof Map<?, ?> details) {
            throw new IllegalStateException("The script failed: " + details.get("text"));
        }
        return DevTools.JSON.fromJson((String) ((Map<?, ?>) answer.get("result")).get("value"), Object.class);
    }

    @Override
    public void click(Object x, Object y) {
        perform(
                "pointer",
                Stream.of(
                        Map.of("type", "pointerMove", "x", x, "y", y),
                        Map.of("type", "pointerDown", "button", 0),
                        Map.of("type", "pointerUp", "button", 0)));
    }

    @Override
    public void insert(String text) {
        Stream<String> keys = text.codePoints().mapToObj(Character::toString);
        perform(
                "key",
                keys.flatMap(key -> Stream.of("keyDown", "keyUp").map(type -> Map.of("type", type, "value", key))));
    }

    private void perform(String device, Stream<?> actions) {
        var source = Map.of("type", device, "id", device, "actions", actions.toList());
        connection.call("input.performActions", Map.of("context", context, "actions", List.of(source)));
    }

    @Override
    public void close() {
        socket.abort();
    }
}
