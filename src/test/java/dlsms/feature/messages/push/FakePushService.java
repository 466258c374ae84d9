package dlsms.feature.messages.push;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A push service on loopback, with one simulated browser that decrypts its messages. */
public final class FakePushService implements AutoCloseable {

    /** A message that the browser decrypted successfully. */
    public record Received(String path, Headers headers, JsonObject message) {}

    public final List<Received> received = new CopyOnWriteArrayList<>();
    public final String address;
    final FakePushBrowser browser = new FakePushBrowser();
    volatile int status = 201;
    volatile String retryAfter = "";

    private final HttpServer server;

    public FakePushService() throws IOException, GeneralSecurityException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        address = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns the request body with which the browser subscribes. */
    public String subscription() {
        return "{'endpoint':'%s/1','p256dh':'%s','auth':'%s'}"
                .formatted(address, browser.keys.publicKey(), browser.keys.authSecret());
    }

    private void answer(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        byte[] answer = "because".getBytes(StandardCharsets.UTF_8);
        try {
            received.add(new Received(
                    exchange.getRequestURI().getPath(),
                    exchange.getRequestHeaders(),
                    JsonParser.parseString(browser.read(body)).getAsJsonObject()));
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            if (!retryAfter.isEmpty()) {
                exchange.getResponseHeaders().add("Retry-After", retryAfter);
            }
            exchange.sendResponseHeaders(status, answer.length);
        } catch (GeneralSecurityException e) {
            exchange.sendResponseHeaders(400, answer.length);
        }
        exchange.getResponseBody().write(answer);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
