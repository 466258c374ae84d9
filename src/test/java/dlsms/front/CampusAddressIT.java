package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.process.OpenResponse;
import dlsms.process.RealCluster;
import dlsms.tier.Tier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A whole campus reaches one node from one address, through the unchanged nginx.conf. */
@Tier.Release
class CampusAddressIT {

    private static final int PAGES = 5_000;

    @Test
    void fiveThousandOpenPagesAllSeeAChange() throws Exception {
        assumeTrue(Nginx.isThere(), "no nginx here");
        var pages = new ArrayList<OpenResponse>();
        try (var cluster = RealCluster.start("CampusAddressIT", 1, List.of());
                var nginx = Nginx.start(List.of(new Nginx.Ports(
                        cluster.node(0).grpcPort(), cluster.node(0).httpPort())))) {
            String token = cluster.operatorToken();
            OpenResponse.post(nginx.httpPort(), token, "/v1/branches/Main/seats", "{\"area\":\"Old room\"}");
            while (pages.size() < PAGES) {
                pages.add(new OpenResponse(nginx.httpPort(), "/v1/branches/Main/live", token));
                assertThat(pages.getLast().status()).as("page %d", pages.size()).isEqualTo(200);
            }

            OpenResponse.post(nginx.httpPort(), token, "/v1/branches/Main/seats", "{\"area\":\"New room\"}");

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
