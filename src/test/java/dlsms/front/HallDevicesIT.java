package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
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
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The display, the check-in screen and the kiosk in a real browser, through nginx, on real nodes. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tier.Release
class HallDevicesIT {

    private static final String BRANCH = "branch=Science%20Library";

    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void everyKindOfScreenKeepsWorkingWhenTheLeaderIsKilled() throws Exception {
        assumeTrue(Browser.isThere(), "no browser here");
        assumeTrue(Nginx.isThere(), "no nginx here");
        try (var cluster = RealCluster.start("HallDevicesIT", 3, List.of("--sample-data"));
                var nginx = Nginx.start(cluster.nodes().stream()
                        .map(node -> new Nginx.Ports(node.grpcPort(), node.httpPort()))
                        .toList());
                var browser = new Browser(1280, 800)) {
            var site = URI.create("http://127.0.0.1:" + nginx.httpPort());
            String token = cluster.operatorToken();
            JsonObject display = post(site.resolve("/v1/apiKeys"), token, "{'name':'display:Foyer'}");
            JsonObject screen = post(
                    site.resolve("/v1/deviceKeys"),
                    token,
                    "{'name':'Door','kind':'SCREEN','branch':'Science Library','area':'Quiet Zone'}");

            browser.open(site.resolve("/hall?" + BRANCH + "&area=Quiet%20Zone#key="
                    + display.get("token").getAsString()));
            browser.find(".seat.free[data-seat='36']");
            int displayTab = browser.anotherTab();
            browser.open(site.resolve("/hall/here.html#key=" + screen.get("key").getAsString()));
            browser.await(".free-now", "2 of 2");
            int screenTab = browser.anotherTab();
            browser.open(site.resolve("/hall?kiosk&" + BRANCH));
            await().until(() -> seenDevices(site, token) == 2);
            RealNode leader = cluster.awaitLeader(); // first, because the kiosk resets itself after 15 idle seconds
            browser.fill("[name=student_id]", "S2021001");
            browser.fill("[name=password]", "password123");
            browser.press("form button");
            browser.pressText("Quiet Zone");
            browser.find("[data-seat='36']");

            leader.kill();

            browser.press("[data-seat='36']");
            browser.await(".done-now", "is yours until");
            browser.showTab(displayTab);
            browser.find(".seat.taken[data-seat='36']");
            browser.showTab(screenTab);
            browser.await(".free-now", "1 of 2");
            browser.find(".six");
            assertThat(seenDevices(site, token)).isEqualTo(2);
        }
    }

    private long seenDevices(URI site, String token) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(site.resolve("/v1/devices")), token)
                .getAsJsonArray("devices")
                .asList()
                .stream()
                .filter(device -> device.getAsJsonObject().has("seen_time"))
                .count();
    }

    private JsonObject post(URI address, String token, String body) throws IOException, InterruptedException {
        return send(
                HttpRequest.newBuilder(address)
                        .header("Content-Type", "application/json")
                        .header("Idempotency-Key", UUID.randomUUID().toString())
                        .POST(BodyPublishers.ofString(body.replace('\'', '"'))),
                token);
    }

    private JsonObject send(HttpRequest.Builder request, String token) throws IOException, InterruptedException {
        var response =
                client.send(request.header("Authorization", "Bearer " + token).build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonParser.parseString(response.body()).getAsJsonObject();
    }
}
