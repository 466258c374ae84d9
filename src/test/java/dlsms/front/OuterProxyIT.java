package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.core.model.value.Role;
import dlsms.http.WebNode;
import dlsms.tier.Tier;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node behind two proxies: our nginx, and before it a university's nginx, which buffers by default. */
@Tier.All
class OuterProxyIT {

    @Test
    void liveSeatsArrive(@TempDir Path folder) throws Exception {
        assumeTrue(Nginx.isThere(), "no nginx here");
        try (var node = WebNode.withSampleData(folder);
                var nginx = Nginx.start(List.of(
                        new Nginx.Ports(node.uri("/").getPort(), node.uri("/").getPort())));
                var outer = nginx.startOuterProxy()) {
            // A buffering proxy holds back the headers too, until the events fill its buffer.
            String path = "/v1/branches/Science%20Library/live";
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + outer.httpPort() + path))
                    .header("Authorization", "Bearer " + node.token(WebNode.ALICE, Role.STUDENT))
                    .timeout(Duration.ofSeconds(30));

            try (var events =
                    new BufferedReader(new InputStreamReader(node.open(request).body(), StandardCharsets.UTF_8))) {
                assertThat(events.lines()
                                .filter(line -> line.startsWith("data:"))
                                .findFirst())
                        .hasValueSatisfying(line -> assertThat(line).contains("seats"));
            }
        }
    }
}
