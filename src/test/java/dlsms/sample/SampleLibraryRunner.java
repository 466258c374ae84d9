package dlsms.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.browser.Browser;
import dlsms.client.ClientSettings;
import dlsms.client.NodeAddress;
import dlsms.core.model.value.Role;
import dlsms.feature.cluster.SampleRules;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.service.grpc.GrpcTestNode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;

/** Runs the simulated sample library of {@code bin/dlsms-cluster up} on a test node, using that node's clock. */
public final class SampleLibraryRunner implements AutoCloseable {

    private final WebNode node;
    private final GrpcTestNode grpc;
    private final int historyDays;
    private SampleLibrary sample;

    /** @param ahead how far to advance the clock before the simulation starts */
    public SampleLibraryRunner(WebNode node, int historyDays, Duration ahead) {
        this.node = node;
        this.grpc = GrpcTestNode.forNode(node.testNode);
        this.historyDays = historyDays;
        // A trial's settings are added only to a library that has none.
        JsonCalls.staff(node).ok("POST /v1/bookingRules:set", "{}");
        JsonCalls.staff(node).ok("POST /v1/openingHours:set", "{'time_zone':''}");
        new SampleRules(node.testNode.gateway).proposeMissing();
        await().until(() -> node.send(node.byStaff("/v1/openingHours")).body().contains("Berlin"));
        node.testNode.clock.advance(ahead);
        start();
    }

    /** Returns the time from the node's clock to the next time of day in the sample's time zone. */
    public static Duration untilNext(WebNode node, LocalTime time) {
        ZonedDateTime now = node.testNode.clock.now().atZone(DayPlan.ZONE);
        return Duration.between(
                now,
                now.with(time).isAfter(now) ? now.with(time) : now.plusDays(1).with(time));
    }

    private void start() {
        var settings = ClientSettings.of(List.of(NodeAddress.parse("127.0.0.1:" + grpc.port())))
                .withToken(() -> Optional.of(node.token(0, Role.STAFF)))
                .withTimeout(Duration.ofSeconds(60));
        sample = new SampleLibrary(settings, node.testNode.clock::now, historyDays);
        assertThat(sample.canBegin()).isTrue();
        sample.setUp("password123");
        sample.tick(() -> {});
    }

    /** Simulates {@code dlsms-cluster down}, and another {@code up} after the given downtime. */
    void restartAfter(Duration down) {
        sample.close();
        node.testNode.clock.advance(down);
        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        node.testNode.gateway.machine().nextTickAt().stream().allMatch(now()::isBefore));
        start();
    }

    /** Runs the simulation for the given time, in steps of ten seconds. */
    public void liveFor(Duration time) {
        for (long seconds = 0; seconds < time.toSeconds(); seconds += 10) {
            node.testNode.clock.advance(Duration.ofSeconds(10));
            sample.tick(() -> {});
        }
    }

    Instant now() {
        return node.testNode.clock.now();
    }

    public void signInAsLibrarian(Browser browser) {
        browser.open(node.uri("/staff"));
        browser.fill("input[name=student_id]", "librarian");
        browser.fill("input[name=password]", "password123");
        browser.press("button.main");
        browser.find("nav");
    }

    @Override
    public void close() {
        sample.close();
        grpc.close();
    }
}
