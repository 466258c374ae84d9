package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonParser;
import dlsms.browser.Browser;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A student's open page in a real browser, through nginx, on real nodes. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tier.All
class StudentsPageIT {

    private static final int BOB = 2;

    /** A seat in the area that is shown first, but not the seat that the page suggests. */
    private static final int SEAT = 41;

    private static final int CHANGES = 40;

    /** A script that records every error that the page shows, however briefly, and detects a reload. */
    private static final String TAKE_NOTES = """
            window.errors = [];
            new MutationObserver(() => errors.push(
              ...[...document.querySelectorAll('[role=alert]')].map(each => each.innerText)))
              .observe(document.body, { subtree: true, childList: true, characterData: true });
            """;

    /** A script that records when the page shows a seat as free and when as taken. */
    private static final String WATCH_SEAT = """
            const number = arguments[0];
            const seat = () => document.querySelector(`li[data-seat='${number}'] .taken`) !== null;
            window.shown = [];
            let last = seat();
            new MutationObserver(() => {
              if (seat() !== last) {
                last = !last;
                shown.push([last, Date.now()]);
              }
            }).observe(document.body, { subtree: true, childList: true, attributes: true });
            """;

    private final HttpClient client = HttpClient.newHttpClient();
    private RealCluster cluster;
    private Nginx nginx;
    private Browser browser;

    private void start(int nodes) {
        assumeTrue(Browser.isThere(), "no browser here");
        assumeTrue(Nginx.isThere(), "no nginx here");
        cluster = RealCluster.start("StudentsPageIT", nodes, List.of("--sample-data"));
        nginx = Nginx.start(cluster.nodes().stream()
                .map(node -> new Nginx.Ports(node.grpcPort(), node.httpPort()))
                .toList());
        browser = new Browser(390, 780);
        browser.open(URI.create("http://127.0.0.1:" + nginx.httpPort() + "/"));
        browser.fill("input[name=student_id]", "S2021001");
        browser.fill("input[name=password]", "password123");
        browser.press("button.main");
        browser.find(".sheet .main");
    }

    @AfterEach
    void end() {
        client.close();
        if (browser != null) {
            browser.close();
        }
        if (nginx != null) {
            nginx.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    private String ask(int port, HttpRequest.Builder request, String path) {
        try {
            var uri = URI.create("http://127.0.0.1:" + port + path);
            var answer = client.send(request.uri(uri).build(), BodyHandlers.ofString());
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            return answer.body();
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private String byStaff(String path, String body) {
        return byStaff(nginx.httpPort(), path, body);
    }

    private String byStaff(int port, String path, String body) {
        var request = HttpRequest.newBuilder()
                .header("Authorization", "Bearer " + cluster.operatorToken())
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .POST(BodyPublishers.ofString(body));
        return ask(port, request, path);
    }

    /** Reserves the seat for another user, starting now, and returns the reservation's id. */
    private int reserveForAnotherUser(int seat) {
        var now = Instant.now();
        var body = "{\"user\":\"%d\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(BOB, seat, now, now.plusSeconds(3_600));
        return JsonParser.parseString(byStaff("/v1/reservations", body))
                .getAsJsonObject()
                .get("id")
                .getAsInt();
    }

    /** Kills the node that streams seat updates to the page, while that node is the leader. */
    private void killTheNodeOfThePage() {
        var node = Awaitility.await("one node tells the page")
                .until(() -> cluster.nodes().stream().filter(this::isWatched).toList(), those -> those.size() == 1)
                .getFirst();
        Awaitility.await("that node leads").untilAsserted(() -> {
            var leader = cluster.awaitLeader();
            if (leader != node) {
                byStaff(leader.httpPort(), "/v1/cluster:transferLeadership", "{\"member\":\"" + node.id() + "\"}");
            }
            assertThat(cluster.awaitLeader()).isSameAs(node);
        });
        node.kill();
    }

    private boolean isWatched(RealNode node) {
        return ask(node.httpPort(), HttpRequest.newBuilder(), "/metrics")
                .lines()
                .anyMatch(line -> line.matches("dlsms_grpc_live_open(\\{.*})? 1(\\.0)?"));
    }

    @Test
    void studentsPageKeepsWorkingWhenItsNodeIsKilled() {
        start(3);
        browser.ask(TAKE_NOTES);
        browser.press(".sheet .main");
        browser.await(".mine", "Check in by");
        killTheNodeOfThePage();
        long killed = System.nanoTime();
        browser.press(".mine .next");
        browser.await(".mine", "Checked in");
        System.out.printf("checked in %d ms after the leader was killed%n", (System.nanoTime() - killed) / 1_000_000);
        reserveForAnotherUser(SEAT);
        browser.find("li[data-seat='" + SEAT + "'] .taken");
        browser.pressText("30 min break");
        browser.await(".mine", "Be back by");
        browser.pressText("I’m back");
        browser.await(".mine", "Checked in");
        browser.pressText("Check out");
        browser.awaitNo(".mine");
        assertThat(browser.ask("return errors")).as("errors on the page").isEqualTo(List.of());
    }

    @Test
    @Tier.Release
    void openPageShowsChangesMadeByOtherUsers() {
        start(5);
        browser.ask(WATCH_SEAT, SEAT);
        var millis = new ArrayList<Long>();
        for (int i = 0; i < CHANGES; i += 2) {
            int reservation = reserveForAnotherUser(SEAT);
            millis.add(untilShown(i, true));
            byStaff("/v1/reservations/" + reservation + ":cancel", "{}");
            millis.add(untilShown(i + 1, false));
        }
        millis.sort(null);
        System.out.printf(
                "a change by somebody else is on the open page: median %d ms after the answer, at most %d ms%n",
                millis.get(CHANGES / 2), millis.getLast());
    }

    /** Returns the milliseconds from now until the page shows the change; negative if it was shown already. */
    private long untilShown(int number, boolean taken) {
        long answered = System.currentTimeMillis();
        browser.awaitThat("return shown.length > " + number);
        var change = (List<?>) browser.ask("return shown[" + number + "]");
        assertThat(change.getFirst()).isEqualTo(taken);
        return ((Number) change.getLast()).longValue() - answered;
    }
}
