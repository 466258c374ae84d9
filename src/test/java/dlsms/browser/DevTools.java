package dlsms.browser;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.ToNumberPolicy;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The commands, answers and events of Chromium's DevTools protocol or of WebDriver BiDi, which has the same framing.
 * The owner of the connection passes incoming messages to {@link #receive}. Any thread may send commands.
 */
final class DevTools {

    static final Gson JSON = new GsonBuilder()
            .setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE)
            .disableHtmlEscaping()
            .create();

    static final long ANSWER_SECONDS_MAX = 120;

    /** The session of commands that address the browser itself. */
    static final String NO_SESSION = "";

    private final Map<Long, CompletableFuture<Map<?, ?>>> waiting = new ConcurrentHashMap<>();
    private final Map<Object, BiConsumer<String, Map<?, ?>>> listeners = new ConcurrentHashMap<>();
    private final Consumer<String> output;

    private long lastId;

    /** Thrown when the browser returns an error for a command. */
    static final class Refused extends RuntimeException {

        private static final long serialVersionUID = 1;

        Refused(String message) {
            super(message);
        }
    }

    DevTools(Consumer<String> output) {
        this.output = output;
    }

    /** Sends a command to the browser and returns its result. */
    Map<?, ?> call(String command, Map<String, ?> parameters) {
        return call(NO_SESSION, command, parameters);
    }

    /** Sends a command to a tab's session and returns its result. */
    Map<?, ?> call(String session, String command, Map<String, ?> parameters) {
        Map<?, ?> answer = send(session, command, parameters).join();
        if (answer.containsKey("error")) {
            throw new Refused(command + ": " + answer);
        }
        return (Map<?, ?>) answer.get("result");
    }

    /** Sends a command without waiting for its answer. */
    synchronized CompletableFuture<Map<?, ?>> send(String session, String command, Map<String, ?> parameters) {
        lastId += 1;
        var message = new HashMap<>(Map.of("id", lastId, "method", command, "params", parameters));
        if (!session.equals(NO_SESSION)) {
            message.put("sessionId", session);
        }
        var answer = new CompletableFuture<Map<?, ?>>();
        waiting.put(lastId, answer);
        output.accept(JSON.toJson(message));
        return answer.orTimeout(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
    }

    /** Passes the name and parameters of each event of a session to a listener, which must not wait for answers. */
    void listen(String session, BiConsumer<String, Map<?, ?>> listener) {
        listeners.put(session, listener);
    }

    void stopListening(String session) {
        listeners.remove(session);
    }

    void receive(String text) {
        Map<?, ?> message = JSON.fromJson(text, Map.class);
        if (message.get("id") instanceof Long id) {
            waiting.remove(id).complete(message);
        } else if (message.get("sessionId") instanceof String session) {
            listeners.getOrDefault(session, (_, _) -> {}).accept((String) message.get("method"), (Map<?, ?>)
                    message.get("params"));
        }
    }

    /** Fails the commands that have no answer yet. */
    void fail(Throwable error) {
        waiting.values().forEach(answer -> answer.completeExceptionally(error));
    }
}
