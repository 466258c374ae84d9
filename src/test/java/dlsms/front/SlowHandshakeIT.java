package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.net.tls.CertificateAuthority;
import dlsms.net.tls.ServerTrust;
import dlsms.tier.Tier;
import io.grpc.Grpc;
import io.grpc.TlsChannelCredentials;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The package's nginx serves callers even if a node's TLS handshake takes more than a second. */
@Tier.All
class SlowHandshakeIT {
    private static final String SINGLE_NODE = "";
    private static final String THREE_NODES = "n1@127.0.0.1:1,n2@127.0.0.1:2,n3@127.0.0.1:3";

    private final List<AutoCloseable> opened = new ArrayList<>();
    private FakeNode node;
    private Path keys;

    @BeforeEach
    void startNode(@TempDir Path folder) throws Exception {
        assumeTrue(Nginx.isThere(), "no nginx here");
        keys = CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now())
                .issue("n1", List.of("localhost", "127.0.0.1"), Instant.now());
        node = own(new FakeNode());
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    @Test
    void grpcCallWaitsForASingleNodesSlowHandshake() throws Exception {
        Nginx nginx = front(SINGLE_NODE);
        var trust = TlsChannelCredentials.newBuilder()
                .trustManager(keys.resolve("ca.crt").toFile())
                .build();
        var channel = Grpc.newChannelBuilderForAddress("127.0.0.1", nginx.grpcPort(), trust)
                .build();
        opened.add(channel::shutdownNow);

        assertThat(new FakeCluster.Front(nginx, channel).outcome())
                .as(nginx::log)
                .isEqualTo("OK");
        assertThat(node.calls()).hasSize(1);
    }

    @Test
    void httpRequestWaitsForASingleNodesSlowHandshake() throws Exception {
        assertServedOnce(front(SINGLE_NODE), "GET", "/v1/seats", 0);
    }

    @Test
    void postSucceedsEvenIfAllClusterNodesAreSlow() throws Exception {
        assertServedOnce(front(THREE_NODES), "POST", "/v1/reservations", 30_000);
    }

    @Test
    void deleteSucceedsOnASlowClusterNode() throws Exception {
        assertServedOnce(front(THREE_NODES), "DELETE", "/v1/waitlist/1", 0);
    }

    /** All peers lead to the one fake node. */
    private Nginx front(String peers) throws Exception {
        var grpc = own(new SlowHandshakes(keys, node.ports().grpc()));
        var http = own(new SlowHandshakes(keys, node.ports().http()));
        return own(Nginx.startPackaged(
                keys,
                List.of("DLSMS_PEERS=" + peers, "DLSMS_GRPC_PORT=" + grpc.port(), "DLSMS_HTTPS_PORT=" + http.port())));
    }

    private void assertServedOnce(Nginx nginx, String method, String path, int bytes) throws Exception {
        var client = own(HttpClient.newBuilder()
                .sslContext(ServerTrust.fromFile(keys.resolve("ca.crt")))
                .build());
        var request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + nginx.httpPort() + path))
                .method(method, BodyPublishers.ofByteArray(new byte[bytes]))
                .build();

        var response = client.send(request, BodyHandlers.ofString());

        assertThat(response.statusCode() + response.body()).as(nginx::log).isEqualTo("200{}");
        assertThat(node.requests()).containsExactly(method + " " + path + " 127.0.0.1");
    }

    private <T extends AutoCloseable> T own(T resource) {
        opened.add(resource);
        return resource;
    }
}
