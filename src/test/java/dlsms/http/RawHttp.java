package dlsms.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Sends requests that Java's own client would not send. */
public final class RawHttp {

    private RawHttp() {}

    /**
     * Sends a request, and returns the raw response.
     *
     * @param request the complete request, including {@code Connection: close}; it is sent as UTF-8
     */
    public static String send(int port, String request) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
