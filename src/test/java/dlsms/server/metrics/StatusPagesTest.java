package dlsms.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.HttpPort.Page;
import dlsms.service.Readiness;
import dlsms.service.TestNode;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatusPagesTest {

    private static Page readyz(Optional<Readiness> readiness) throws Exception {
        try (var metrics = new NodeMetrics(Optional.empty())) {
            return StatusPages.of(metrics, () -> readiness).get("/readyz").get();
        }
    }

    @Test
    void nodeThatIsNotReadyReportsWhy(@TempDir Path folder) throws Exception {
        try (var alone = TestNode.withoutQuorum(folder)) {
            Page page = readyz(Optional.of(alone.gateway.readiness()));

            assertThat(page.code()).isEqualTo(503);
            assertThat(page.text())
                    .isEqualTo("{\"service\":\"gateway\",\"status\":\"not ready\",\"lacks\":\"leader\","
                            + "\"why\":\"it hears no leader\"}");
        }
    }

    @Test
    void startingNodeIsNotReady() throws Exception {
        assertThat(readyz(Optional.empty()).code()).isEqualTo(503);
    }

    @Test
    void nodeIsReadyOnceItsFirstAccountsExist(@TempDir Path folder) throws Exception {
        try (var one = TestNode.withSampleData(folder)) {
            Page page = readyz(Optional.of(one.gateway.readiness()));

            assertThat(page.code()).isEqualTo(200);
            assertThat(page.text()).isEqualTo("{\"service\":\"gateway\",\"status\":\"ready\"}");
        }
    }
}
