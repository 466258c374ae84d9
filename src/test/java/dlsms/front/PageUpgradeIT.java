package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.browser.Browser;
import dlsms.pages.StudentFixture;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.process.ReleasedVersion;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A browser uses the students' page while the nodes are upgraded one by one. */
@NeedsBrowser
@Tier.Release
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class PageUpgradeIT {

    private static final int LOADS_PER_STEP = 4;
    private static final int LONG_DELAY_MILLIS = 2_500;

    /** Returns the versions of the script, the styles and the texts. */
    private static final String VERSIONS = """
            return [window.version, getComputedStyle(document.body).getPropertyValue('--version'),
              document.querySelector('.to-seats').innerText.includes('Desks') && 'next']
              .map((each) => each || 'first').join(' ')""";

    private final Vertx vertx = Vertx.vertx();
    private final Random random = new Random(1);
    private volatile boolean isNetworkBad;

    @AfterEach
    void closeNetwork() {
        vertx.close().await();
    }

    @Test
    void everyLoadShowsOneWholeVersion(@TempDir Path folder) throws IOException {
        assumeTrue(Nginx.isThere(), "no nginx here");
        Path next = nextVersion(folder);
        try (var cluster = RealCluster.start("PageUpgradeIT", 3, List.of("--sample-data"));
                var nginx = Nginx.start(cluster.nodes().stream()
                        .map(node -> new Nginx.Ports(node.grpcPort(), node.httpPort()))
                        .toList());
                var browser = new Browser(390, 780)) {
            URI page = network(nginx.httpPort());
            browser.open(page);
            browser.fill("input[name=student_id]", "S2021001");
            browser.fill("input[name=password]", "password123");
            browser.press("button.main");
            browser.awaitThat("return caches.match('/').then(Boolean)");

            isNetworkBad = true;
            var shown = new ArrayList<String>();
            for (RealNode node : List.copyOf(cluster.nodes())) {
                node.terminate();
                RealNode upgraded = cluster.switchVersion(node, next);
                upgraded.launch();
                shown.addAll(load(browser, page));
                upgraded.awaitReady();
                shown.addAll(load(browser, page));
            }
            isNetworkBad = false;
            shown.addAll(load(browser, page));

            assertThat(shown)
                    .containsOnly("first first first", "next next next")
                    .endsWith("next next next");
        }
    }

    @Test
    void oldAndNewPagesReserveOnOldAndNewNodes() {
        Path released = ReleasedVersion.PREVIOUS.home();
        try (var cluster = RealCluster.prepare("PageUpgradeIT", 3, List.of("--sample-data"))) {
            List.copyOf(cluster.nodes()).forEach(node -> cluster.switchVersion(node, released));
            cluster.startAll();
            upgrade(cluster, cluster.nodes().get(0));
            reserve(cluster.nodes().get(0), cluster.nodes().get(1), "S2021001");
            reserve(cluster.nodes().get(1), cluster.nodes().get(0), "S2021002");

            upgrade(cluster, cluster.nodes().get(1));
            reserve(cluster.nodes().get(0), cluster.nodes().get(1), "S2021003");
            reserve(cluster.nodes().get(2), cluster.nodes().get(1), "S2021004");
        }
    }

    private static void upgrade(RealCluster cluster, RealNode node) {
        node.terminate();
        RealNode upgraded = cluster.switchVersion(node, Path.of("").toAbsolutePath());
        upgraded.launch();
        upgraded.awaitReady();
    }

    /** Reserves a seat for now and then a series, with the page of one node and the API of another. */
    private void reserve(RealNode pageNode, RealNode apiNode, String student) {
        HttpClient client = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(100));
        URI page = listen(request ->
                relay(request.pause(), client, (request.path().startsWith("/v1/") ? apiNode : pageNode).httpPort()));
        try (var browser = new Browser(390, 780)) {
            browser.open(page);
            browser.fill("input[name=student_id]", student);
            browser.fill("input[name=password]", "password123");
            browser.press("button.main");
            browser.press(".any .main");
            browser.find(".dock .mine");
            browser.press(".when");
            reserveSeries(browser);
            browser.await("main", "2 more dates");
        }
    }

    private static void reserveSeries(Browser browser) {
        StudentFixture.chooseDay(browser, 40);
        browser.press(".asks .main");
        browser.press(".seat.free");
        browser.press(".repeat");
        browser.press("[name=last] option:nth-child(3)");
        browser.await(".series .main", "Reserve 3 dates");
        browser.press(".series .main");
    }

    private static List<String> load(Browser browser, URI page) {
        var shown = new ArrayList<String>();
        while (shown.size() < LOADS_PER_STEP) {
            browser.open(page);
            browser.find(".to-seats");
            shown.add(browser.ask(VERSIONS).toString());
        }
        return shown;
    }

    /** Returns a checkout whose nodes run this build with another script, style sheet and language file. */
    private static Path nextVersion(Path home) throws IOException {
        change(home, "bundles/student.js", script -> "window.version='next';" + script);
        change(home, "bundles/student.css", styles -> styles + "body{--version:next}");
        change(
                home,
                "languages/en.json",
                texts -> texts.replace("\"nav.seats\": \"Seats\"", "\"nav.seats\": \"Desks\""));
        Path node =
                Files.writeString(Files.createDirectories(home.resolve("bin")).resolve("dlsms-node"), """
                #!/bin/sh
                DLSMS_JAVA_OPTS="$DLSMS_JAVA_OPTS -Xbootclasspath/a:%s" exec '%s' "$@"
                """.formatted(
                                home, Path.of("bin", "dlsms-node").toAbsolutePath()));
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwxr-xr-x"));
        return home;
    }

    private static void change(Path home, String resource, UnaryOperator<String> change) throws IOException {
        Path copy = home.resolve("dlsms").resolve(resource);
        Files.createDirectories(copy.getParent());
        Files.writeString(copy, change.apply(Files.readString(Path.of("target/classes/dlsms", resource))));
    }

    /** Starts a relay to nginx that can delay and refuse the requests for the page and its files. */
    private URI network(int nginxPort) {
        HttpClient client = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(100));
        return listen(request -> {
            request.pause();
            int fate = isNetworkBad && !request.path().startsWith("/v1/") ? random.nextInt(6) : -1;
            switch (fate) {
                case 0 -> request.response().setStatusCode(429).end();
                case 1 -> request.connection().close();
                case 2 -> vertx.setTimer(LONG_DELAY_MILLIS, late -> relay(request, client, nginxPort));
                default -> relay(request, client, nginxPort);
            }
        });
    }

    private URI listen(Handler<HttpServerRequest> handler) {
        int port = vertx.createHttpServer()
                .requestHandler(handler)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        return URI.create("http://127.0.0.1:" + port + "/");
    }

    private static void relay(HttpServerRequest request, HttpClient client, int port) {
        client.request(request.method(), port, "127.0.0.1", request.uri())
                .compose(forwarded -> {
                    forwarded.headers().setAll(request.headers());
                    request.response().closeHandler(closed -> forwarded.cancel());
                    return request.resume().body().compose(forwarded::send);
                })
                .compose(answer -> {
                    request.response()
                            .setStatusCode(answer.statusCode())
                            .headers()
                            .setAll(answer.headers());
                    return answer.pipeTo(request.response());
                })
                .onFailure(failure -> request.connection().close());
    }
}
