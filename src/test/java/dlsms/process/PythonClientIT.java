package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.server.EmbeddedCluster;
import dlsms.server.config.NodeOption;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the original system's Python client, with stubs generated from proto/, against five nodes. */
@Tier.All
class PythonClientIT {
    @TempDir
    Path stubs;

    @TempDir
    Path data;

    private PythonClientRunner client;

    @BeforeEach
    void makeStubs() {
        var prepared = PythonClientRunner.prepare(stubs);
        assumeTrue(prepared.isPresent(), "no grpc for Python here");
        client = prepared.orElseThrow();
    }

    @Test
    void originalPythonClientWorksWithoutAToken() {
        walk(Map.of(NodeOption.ALLOW_UNAUTHENTICATED, "true"), false);
    }

    @Test
    @Tier.Release
    void authenticatedClientIsServed() {
        walk(Map.of(), true);
    }

    private void walk(Map<NodeOption, String> options, boolean sendsToken) {
        try (var cluster = new EmbeddedCluster(data, options)) {
            var addresses = cluster.members().stream()
                    .map(node -> "127.0.0.1:" + node.grpcPort())
                    .collect(Collectors.joining(","));
            var result = client.run(addresses, cluster.operatorToken(), sendsToken);
            assertThat(result.exitCode()).as(result.output()).isZero();
            assertThat(result.output()).contains("every step as expected");
        }
    }
}
