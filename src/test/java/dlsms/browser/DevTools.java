package dlsms.browser;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.ToNumberPolicy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A connection for Chromium's DevTools protocol or for WebDriver BiDi, which has the same framing. Commands are much
 * cheaper than through Selenium and a driver. Only the test's thread may send commands.
 */
final class DevTools implements WebSocket.Listener, AutoCloseable {

    static final Gson JSON = new GsonBuilder()
            .setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE)
            .disableHtmlEscaping()
            .create();

    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final long ANSWER_SECONDS_MAX = 120;

    private final Map<Long, CompletableFuture<Map<?, ?>>> waiting = new ConcurrentHashMap<>();
    private final StringBuilder received = new StringBuilder();
    private final WebSocket socket;

    private long lastId;

    /** Thrown when the browser returns an error for a command. */
    static final class Refused extends RuntimeException {

        private static final long serialVersionUID = 1;

        Refused(String message) {
            super(message);
        }
    }

    DevTools(URI address) {
        socket = CLIENT.newWebSocketBuilder()
                .buildAsync(address, this)
                .orTimeout(ANSWER_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }

    /** Sends a command and returns its result. */
    Map<?, ?> call(String command, Map<String, ?> parameters) {
        Map<?, ?> answer = send(command, parameters).join();
        if (answer.containsKey("error")) {
            throw new Refused(command + ": " + answer);
        }
        return (Map<?, ?>) answer.get("result");
    }

    /** Sends a command without waiting for its answer. */
    CompletableFuture<Map<?, ?>> send(String command, Map<String, ?> parameters) {
        lastId += 1;
        var answer = new CompletableFuture<Map<?, ?>>();
        waiting.put(lastId, answer);
        socket.sendText(JSON.toJson(Map.of("id", lastId, "method", command, "params", parameters)), true)
                .join();
        return answer.orTimeout(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
        received.append(part);
        if (isLast) {
            Map<?, ?> message = JSON.fromJson(received.toString(), Map.class);
            received.setLength(0);
            if (message.get("id") instanceof Long id) {
                waiting.remove(id).complete(message);
            }
        }
        from.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
        onError(from, new IOException("The browser closed the connection with status " + status));
        return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        waiting.values().forEach(answer -> answer.completeExceptionally(error));
    }

    @Override
    public void close() {
        socket.abort();
    }
}
