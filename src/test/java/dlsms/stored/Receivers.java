package dlsms.stored;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dlsms.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A mail server and a web server that refuse every message, so that a node's messages stay queued. */
final class Receivers implements AutoCloseable {

    private final ServerSocket mail;
    private final HttpServer web;
    private final List<WebhookCall> webhookCalls = new CopyOnWriteArrayList<>();

    /** @param signedText the text whose signature the node sent, as Standard Webhooks defines it */
    record WebhookCall(String signedText, String signature, String authorization) {}

    Receivers() {
        try {
            mail = new ServerSocket(FreePorts.take(1).getFirst(), 0, InetAddress.getLoopbackAddress());
            web = HttpServer.create(FreePorts.address(), 0, "/", this::refuse);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        web.start();
        Thread.startVirtualThread(this::refuseMail);
    }

    private void refuse(HttpExchange exchange) throws IOException {
        try (exchange) {
            var headers = exchange.getRequestHeaders();
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (headers.containsKey("webhook-id")) {
                webhookCalls.add(new WebhookCall(
                        headers.getFirst("webhook-id") + "." + headers.getFirst("webhook-timestamp") + "." + body,
                        headers.getFirst("webhook-signature"),
                        String.valueOf(headers.getFirst("authorization"))));
            }
            exchange.sendResponseHeaders(503, -1);
        }
    }

    private void refuseMail() {
        while (!mail.isClosed()) {
            try {
                mail.accept().close();
            } catch (IOException e) {
                // The server was closed.
            }
        }
    }

    String webUrl() {
        return "http://127.0.0.1:" + web.getAddress().getPort();
    }

    /**
     * Returns the options that make a node of level 2 or later send messages.
     *
     * @param storedUrl the {@link #webUrl} with which the library's webhook and push subscription were added
     */
    List<String> nodeOptions(String storedUrl) {
        return List.of(
                "--site=https://seats.example.org",
                "--mail-server=smtp://127.0.0.1:" + mail.getLocalPort() + "?tls=off",
                "--mail-from=seats@example.org",
                "--webhook-hosts=127.0.0.1",
                "--push-services=" + storedUrl);
    }

    /** Returns the options that make the current version send all HTTP requests here, whatever their port. */
    List<String> proxyOptions() {
        return List.of("--outgoing-proxy=" + webUrl(), "--no-proxy=none");
    }

    List<WebhookCall> webhookCalls() {
        return webhookCalls;
    }

    @Override
    public void close() {
        web.stop(0);
        try {
            mail.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
