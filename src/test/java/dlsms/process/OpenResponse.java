package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

/** A GET request on its own connection, whose response is read only as far as the test asks. */
public final class OpenResponse implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 120_000;

    private final Socket socket;
    private final BufferedReader lines;

    public OpenResponse(int port, String path, String token) throws IOException {
        this(new Socket(), port, path, token);
    }

    /** @param socket not yet connected; it may use TLS */
    public OpenResponse(Socket socket, int port, String path, String token) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setReceiveBufferSize(32 << 10);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token + "\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    /** Sends a POST request that must succeed, to prepare or change what the responses show. */
    public static void post(int port, String token, String path, String json) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json));
        try (var client = HttpClient.newHttpClient()) {
            var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response::body).isEqualTo(200);
        }
    }

    /** Reads the status line. Call this first. */
    public int status() throws IOException {
        return Integer.parseInt(skipTo("HTTP/1.1 ").split(" ")[1]);
    }

    /** Returns the next line that contains the text. */
    public String skipTo(String text) throws IOException {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.contains(text)) {
                return line;
            }
        }
        throw new IOException("the response ended before '" + text + "'");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
