package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.front.Nginx;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Other sites may frame the public free times of rooms, and no other page. */
class FramingTest extends SingleNodeTestBase {

    private static final Path PAGES = Path.of("src/main/resources/dlsms/pages");
    private static final List<String> FRAMED = List.of("/rooms", "/rooms?branch=Main%20Library", "/rooms.html");

    @Test
    void nodeLetsOnlyTheRoomsPageBeFramed() throws Exception {
        check(node.uri("/"));
    }

    @Test
    @Tier.All
    void nginxDoesTheSameAndCachesThePageWhateverTheQuery() throws Exception {
        assumeTrue(Nginx.isThere(), "no nginx here");
        int port = node.uri("/").getPort();
        try (var nginx = Nginx.start(List.of(new Nginx.Ports(port, port)))) {
            URI site = URI.create("http://127.0.0.1:" + nginx.httpPort());
            check(site);

            List<String> requests = node.recordRequests();
            long start = System.nanoTime();
            for (int query = 0; query < 50; query++) {
                assertThat(policy(site.resolve("/rooms?query=" + query))).contains("frame-ancestors *");
            }
            long seconds = (System.nanoTime() - start) / 1_000_000_000;
            assertThat(requests).as("one request for each second of caching").hasSizeLessThan((int) seconds + 3);
        }
    }

    private static void check(URI site) throws Exception {
        for (String path : FRAMED) {
            assertThat(policy(site.resolve(path))).as(path).containsOnlyOnce("frame-ancestors");
            assertThat(policy(site.resolve(path))).as(path).contains("frame-ancestors *", "default-src 'self'");
        }
        for (String path : otherPages()) {
            assertThat(policy(site.resolve(path))).as(path).contains("frame-ancestors 'none'");
        }
    }

    /** Returns every other HTML file, the pages' usual addresses, and addresses that give an error page. */
    private static List<String> otherPages() throws IOException {
        var paths = new ArrayList<>(List.of(
                "/",
                "/?rooms",
                "/staff",
                "/hall",
                "/api",
                "/s/1",
                "/do/link",
                "/draw/1",
                "/help/",
                "/rooms/x",
                "/metrics"));
        try (Stream<Path> files = Files.walk(PAGES)) {
            files.map(file -> "/" + PAGES.relativize(file))
                    .filter(path -> path.endsWith(".html") && !FRAMED.contains(path))
                    .forEach(paths::add);
        }
        return paths;
    }

    private static String policy(URI address) throws Exception {
        try (var client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var request = HttpRequest.newBuilder(address).header("Accept", "text/html");
            return String.join(
                    ", ",
                    client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                            .headers()
                            .allValues("Content-Security-Policy"));
        }
    }
}
