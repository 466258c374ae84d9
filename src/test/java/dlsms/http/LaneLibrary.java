package dlsms.http;

import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/** A fixture for HTTP tests in the branch "Lane". Request bodies may use single quotes instead of double quotes. */
public final class LaneLibrary {

    private final WebNode node;

    public LaneLibrary(WebNode node) {
        this.node = node;
    }

    /** Posts a request as staff, and fails the test if it is refused. */
    public JsonObject postAsStaff(String path, String body) {
        var response = node.send(post(node.byStaff(path), body.replace('\'', '"')));
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return json(response);
    }

    public JsonObject postAs(int student, String path, String body) {
        return json(node.send(post(node.by(student, path), body.replace('\'', '"'))));
    }

    public JsonObject postAnonymously(String path, String body) {
        return json(node.send(post(node.request(path), body.replace('\'', '"'))));
    }

    public JsonObject get(int student, String path) {
        return json(node.send(node.by(student, path)));
    }

    public int addSeat(String fields) {
        return postAsStaff("/v1/branches/Lane/seats", "{" + fields + "}")
                .get("id")
                .getAsInt();
    }

    public void setRules(String fields) {
        postAsStaff("/v1/bookingRules:set", "{'branch':'Lane'," + fields + "}");
    }

    /**
     * Reserves a seat for three hours.
     *
     * @param more additional JSON fields, each preceded by a comma
     */
    public JsonObject reserve(int student, int seat, Duration ahead, String more) {
        Instant start = node.testNode.clock.now().plus(ahead);
        return postAs(
                student,
                "/v1/reservations",
                "{'seat_id':%d,'start_time':'%s','end_time':'%s'%s}"
                        .formatted(seat, start, start.plus(Duration.ofHours(3)), more));
    }

    /** Reserves a seat for the next three hours, and returns the reservation's path. */
    public String reserve(int student, int seat) {
        return path(reserve(student, seat, Duration.ZERO, ""));
    }

    public static String path(JsonObject reservation) {
        assertThat(reservation.has("id")).as("%s", reservation).isTrue();
        return "/v1/reservations/" + reservation.get("id").getAsInt();
    }

    public String createDeviceKey(String kind, String area) {
        return postAsStaff(
                        "/v1/deviceKeys",
                        "{'name':'Door','kind':'%s','branch':'Lane','area':'%s'}".formatted(kind, area))
                .get("key")
                .getAsString();
    }

    public void setCard(int student, String card) {
        var change = WebNode.patch(node.byStaff("/v1/users/" + student), "{\"card\":\"%s\"}".formatted(card));
        assertThat(node.send(change).statusCode()).isEqualTo(200);
    }

    /** Advances the node's clock to the next 09:00 in UTC, because the time to answer doesn't run at night. */
    public void startInTheMorning() {
        Instant now = node.testNode.clock.now();
        Instant morning =
                now.plus(Duration.ofHours(15)).truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(9));
        node.testNode.clock.advance(Duration.between(now, morning));
    }

    /** Advances the node's clock, and waits until the reservation has the given status. */
    public void advanceAndAwait(int minutes, String reservation, String status) {
        node.testNode.clock.advance(Duration.ofMinutes(minutes));
        await("status " + status)
                .atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .until(() ->
                        resultOf(json(node.send(node.byStaff(reservation)))).equals(status));
    }

    /** Returns the kinds of a student's notices. */
    public List<String> notices(int student) {
        return get(student, "/v1/users/me/notices").getAsJsonArray("notices").asList().stream()
                .map(each -> each.getAsJsonObject().get("kind").getAsString())
                .toList();
    }

    /** Returns the refusal's reason, the gate passage's effect or the reservation's status, or else "done". */
    public static String resultOf(JsonObject answer) {
        return Stream.of("reason", "effect", "status")
                .filter(answer::has)
                .map(field -> answer.get(field).getAsString())
                .findFirst()
                .orElse("done");
    }

    public JsonObject sitDown(int student, int seat) {
        Instant end = node.testNode.clock.now().plus(Duration.ofHours(2));
        return postAs(student, "/v1/seats/" + seat + ":sitDown", "{'end_time':'%s'}".formatted(end));
    }
}
