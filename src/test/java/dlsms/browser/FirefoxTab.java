package dlsms.browser;

import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.openqa.selenium.JavascriptException;

/** The first tab of Firefox, controlled through WebDriver BiDi. */
final class FirefoxTab implements Tab, AutoCloseable {

    private final DevTools connection;
    private final Object context;

    /** @param preload a script that runs in each document before the page's own */
    FirefoxTab(URI session, String preload) {
        connection = new DevTools(session);
        connection.call("session.new", Map.of("capabilities", Map.of()));
        var tabs =
                (List<?>) connection.call("browsingContext.getTree", Map.of()).get("contexts");
        context = ((Map<?, ?>) tabs.getFirst()).get("context");
        connection.call(
                "script.addPreloadScript", Map.of("functionDeclaration", "() => {" + Page.HELPERS + preload + "}"));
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
            throw new JavascriptException(String.valueOf(details.get("text")));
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
        connection.close();
    }
}
