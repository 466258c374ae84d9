package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.net.gate.Gate;
import dlsms.net.gate.TrustedProxies;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HttpPortTest {

    /** One event loop would also work, but would serve thousands of watchers at half the speed. */
    @Test
    void connectionsAreSharedByTwoEventLoops() throws Exception {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var gate = new Gate(TrustedProxies.parse(TrustedProxies.NONE), Long.MAX_VALUE);
        Set<String> loops = new HashSet<>();
        try (var port = new HttpPort(
                address,
                Map.of(
                        "/loop",
                        () -> HttpPort.Page.json(200, Thread.currentThread().getName())),
                gate)) {
            var loop = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port() + "/loop"))
                    .build();
            for (int connection = 0; connection < 4; connection++) {
                try (HttpClient client = HttpClient.newHttpClient()) {
                    loops.add(client.send(loop, BodyHandlers.ofString()).body());
                }
            }
        }

        assertThat(loops).hasSize(2);
    }
}
