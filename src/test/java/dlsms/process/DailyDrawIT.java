package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.http.WebNode;
import dlsms.integration.auth.FastPasswords;
import dlsms.tier.Tier;
import dlsms.wire.library.GetStatusResponse;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Draws 5,000 seats among 10,000 entries on real nodes, while a script asks for any seat of that day. Prints the
 * duration of each draw and the script's longest wait, for docs/contributing/benchmarks.md.
 */
@Tier.Release
class DailyDrawIT {

    private static final int ENTRIES = 10_000;
    private static final int SEATS = 5_000;
    private static final int AREAS = 20;
    private static final int DRAWS = 3;

    /** Five nodes that share the machine with other test classes pause for seconds, and then hold elections. */
    private static final Duration WAIT_MAX = Duration.ofMinutes(5);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final LocalDate firstDay = LocalDate.now(ZoneOffset.UTC).plusDays(3);

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    @Timeout(1_800)
    void scriptGetsNothingAndAllNodesAgree(int nodes) throws Exception {
        try (http;
                var cluster = RealCluster.prepare("daily-draw", nodes, List.of())) {
            entries().writeTo(cluster);
            cluster.startAll().awaitSameState();
            for (int draw = 0; draw < DRAWS; draw++) {
                draw(cluster, firstDay.plusDays(draw), nodes > 1 && draw == DRAWS - 1);
                cluster.launchStopped();
                assertThat(cluster.awaitSameState().stream()
                                .map(GetStatusResponse::getStateHash)
                                .distinct())
                        .hasSize(1);
            }
        }
    }

    private PreparedLog entries() {
        var log = new PreparedLog();
        for (int seat = 0; seat < SEATS; seat++) {
            log.add(
                    Actor.SYSTEM,
                    new LibraryCommand.AddSeat("Main", "Room " + seat * AREAS / SEATS, seat % 2 == 0, false, false));
        }
        log.add(
                Actor.SYSTEM,
                new LibraryCommand.SetBookingRules(
                        Scope.ALL,
                        new TreeMap<>(Map.of(
                                BookingRule.DAILY_DRAW,
                                1,
                                BookingRule.AHEAD_DAYS_MAX,
                                1,
                                BookingRule.SEATS_AT_A_TIME_MAX,
                                1))));
        var dice = new Random(1);
        for (int user = 1; user <= ENTRIES; user++) {
            log.add(Actor.SYSTEM, new LibraryCommand.Register("S" + user, "Student " + user, "", Role.STUDENT));
            List<SeatPreference> preferences = List.of(
                    SeatPreference.of(new SeatId(dice.nextInt(1, SEATS + 1))),
                    new SeatPreference(
                            Optional.empty(),
                            new Scope("Main", "Room " + dice.nextInt(AREAS)),
                            List.of("power"),
                            Optional.empty()),
                    new SeatPreference(Optional.empty(), new Scope("Main", ""), List.of(), Optional.empty()));
            for (int draw = 0; draw < DRAWS; draw++) {
                var wish = new SeatCriteria(
                        new UserId(user), morning(firstDay.plusDays(draw)), preferences, PartyRequest.ALONE);
                log.add(Actor.SYSTEM, new DrawCommand.EnterDraw(wish, List.of()));
            }
        }
        log.add(Actor.SYSTEM, new LibraryCommand.Register("script", "Script", FastPasswords.SAMPLE_HASH, Role.STUDENT));
        return log;
    }

    private void draw(RealCluster cluster, LocalDate day, boolean killsLeader) throws Exception {
        RealNode leader = cluster.awaitLeader();
        RealNode node = cluster.nodesExcept(leader).stream().findFirst().orElse(leader);
        String staff = cluster.operatorToken();
        String script = call(node, "", "POST /v1/sessions", "{'student_id':'script','password':'password123'}")
                .get("token")
                .getAsString();
        String wish = "{'start_time':'%s','end_time':'%s','preferences':[{'branch':'Main'}]}"
                .formatted(morning(day).start(), morning(day).end());
        Supplier<String> tap =
                () -> call(node, script, "POST /v1/reservations:any", wish).toString();
        Supplier<JsonObject> totals = () -> call(node, staff, "GET /v1/branches/Main/draws/" + day, "");
        assertThat(tap.get()).contains("DAY_NOT_OPEN_YET");

        // A rule for this day releases it now, so that the test needn't wait for the clock.
        call(
                node,
                staff,
                "POST /v1/bookingRules:set",
                "{'first_day':'%s','last_day':'%s','ahead_days_max':30}".formatted(day, day));
        long release = System.nanoTime();
        if (killsLeader) {
            await().atMost(WAIT_MAX)
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> !totals.get().getAsJsonArray("winners").isEmpty());
            leader.kill();
        }
        long longest = 0;
        String answer;
        do {
            long begin = System.nanoTime();
            answer = tap.get();
            longest = Math.max(longest, System.nanoTime() - begin);
        } while (answer.contains("DRAW_UNDER_WAY"));
        System.out.printf(
                "%d nodes, %s%s: drawn after %d ms, longest call %d ms%n",
                cluster.nodes().size(),
                day,
                killsLeader ? ", leader killed" : "",
                (System.nanoTime() - release) / 1_000_000,
                longest / 1_000_000);

        assertThat(answer).contains("NO_SEAT_FITS");
        assertThat(totals.get().toString())
                .contains("DONE", "\"entries\":" + ENTRIES, "\"without_seat\":" + (ENTRIES - SEATS));
    }

    /**
     * Sends a request, and repeats it while there is no leader or the caller is throttled. Its id keeps the nodes from
     * executing each repetition, which for a change of the rules checks all entries again.
     */
    private JsonObject call(RealNode node, String token, String route, String body) {
        var request = HttpRequest.newBuilder(
                        URI.create("http://" + node.host() + ":" + node.httpPort() + route.split(" ")[1]))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .method(route.split(" ")[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return WebNode.json(await().atMost(WAIT_MAX)
                .pollDelay(Duration.ofMillis(20))
                .pollInSameThread()
                .until(
                        () -> http.send(request.build(), HttpResponse.BodyHandlers.ofString()),
                        response -> response.statusCode() < 429));
    }

    private static Slot morning(LocalDate day) {
        return new Slot(
                day.atTime(9, 0).toInstant(ZoneOffset.UTC), day.atTime(13, 0).toInstant(ZoneOffset.UTC));
    }
}
