package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.net.tls.Authority;
import dlsms.net.tls.ServerTrust;
import dlsms.process.FreePorts;
import dlsms.process.OpenResponse;
import dlsms.process.RealCluster;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole campus reaches one node from one address, through the package's nginx, with TLS on both sides. */
@Tier.Release
class CampusAddressIT {

    private static final int PAGES = 5_000;

    @Test
    void fiveThousandOpenPagesAllSeeAChange(@TempDir Path folder) throws Exception {
        assumeTrue(Nginx.isThere(), "no nginx here");
        var pages = new ArrayList<OpenResponse>();
        Path keys = Authority.in(folder.resolve("ca"), Instant.now())
                .issue("n1", List.of("localhost", "127.0.0.1"), Instant.now());
        var sockets = ServerTrust.in(keys.resolve("ca.crt")).getSocketFactory();
        String httpsPort = FreePorts.take(1).getFirst().toString();
        try (var cluster = RealCluster.start(
                        "CampusAddressIT", 1, List.of("--tls", keys.toString(), "--https-port", httpsPort));
                var nginx = Nginx.startPackaged(
                        keys,
                        List.of(
                                "DLSMS_HTTPS_PORT=" + httpsPort,
                                "DLSMS_GRPC_PORT=" + cluster.node(0).grpcPort()))) {
            int nodePort = cluster.node(0).httpPort();
            String token = cluster.operatorToken();
            OpenResponse.post(nodePort, token, "/v1/branches/Main/seats", "{\"area\":\"Old room\"}");
            while (pages.size() < PAGES) {
                pages.add(new OpenResponse(sockets.createSocket(), nginx.httpPort(), "/v1/branches/Main/live", token));
                assertThat(pages.getLast().status()).as("page %d", pages.size()).isEqualTo(200);
            }

            OpenResponse.post(nodePort, token, "/v1/branches/Main/seats", "{\"area\":\"New room\"}");

            for (OpenResponse page : pages) {
                assertThat(page.skipTo("New room")).startsWith("data:");
            }
        } finally {
            for (OpenResponse page : pages) {
                page.close();
            }
        }
    }
}
