package dlsms.feature.reservations;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.tier.Tier;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@Tier.All
class ReservationsOverHttpTest extends SingleNodeTestBase {

    private Instant now;

    @BeforeEach
    void prepare() throws Exception {
        now = node.testNode.clock.now().truncatedTo(ChronoUnit.SECONDS);
    }

    private String slot(int seat, int fromMinutes, int untilMinutes) {
        return "{\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(seat, minutes(fromMinutes), minutes(untilMinutes));
    }

    private Instant minutes(int fromNow) {
        return now.plusSeconds(60L * fromNow);
    }

    private HttpResponse<String> reserve(int student, String slot) {
        return node.send(post(node.by(student, "/v1/reservations"), slot));
    }

    @Test
    void reservationCanBeCreatedExtendedAndCancelled() {
        JsonObject made = json(reserve(ALICE, slot(3, 10, 60)));
        assertThat(made.get("status").getAsString()).isEqualTo("CONFIRMED");
        assertThat(made.get("branch").getAsString()).isEqualTo("Main Library");
        assertThat(made.get("user_name").getAsString()).isEqualTo("Alice Johnson");

        String path = "/v1/reservations/" + made.get("id").getAsInt();
        var longer = HttpRequest.BodyPublishers.ofString("{\"end_time\":\"" + minutes(90) + "\"}");
        JsonObject extended = json(node.send(
                node.by(ALICE, path).header("Content-Type", "application/json").method("PATCH", longer)));
        assertThat(extended.get("end_time").getAsString()).isEqualTo(minutes(90).toString());

        JsonObject cancelled = json(node.send(post(node.by(ALICE, path + ":cancel"), "")));
        assertThat(cancelled.get("status").getAsString()).isEqualTo("CANCELLED");
    }

    @Test
    void userSeesTheReasonWhenStaffCancelTheirReservation() {
        int id = json(reserve(ALICE, slot(3, 10, 60))).get("id").getAsInt();
        String path = "/v1/reservations/" + id + ":cancel";
        assertThat(node.send(post(node.byStaff(path), "{\"reason\":\"" + "x".repeat(201) + "\"}"))
                        .statusCode())
                .isEqualTo(400);
        assertThat(node.send(post(node.byStaff(path), "{\"reason\":\"The lamp is <b>broken</b>\"}"))
                        .statusCode())
                .isEqualTo(200);

        JsonObject notice = json(node.send(node.by(ALICE, "/v1/users/me/notices")))
                .getAsJsonArray("notices")
                .get(0)
                .getAsJsonObject();
        assertThat(notice.get("kind").getAsString()).isEqualTo("CANCELLED");
        assertThat(notice.get("reason").getAsString()).isEqualTo("The lamp is <b>broken</b>");
    }

    private JsonObject action(int student, String kind) {
        JsonObject all = json(node.send(node.by(student, "/v1/seats/3/actions")));
        for (JsonElement each : all.getAsJsonArray("actions")) {
            if (each.getAsJsonObject().get("kind").getAsString().equals(kind)) {
                return each.getAsJsonObject();
            }
        }
        throw new AssertionError(kind + " is not in " + all);
    }

    @Test
    void seatActionsSayHowMuchOfAQuotaIsLeft() {
        assertThat(timeQuotas(ALICE)).isEmpty();
        node.send(post(node.byStaff("/v1/bookingRules:set"), "{\"week_minutes_max\":600}"));

        reserve(ALICE, slot(3, 0, 90));

        assertThat(timeQuotas(ALICE))
                .containsExactly("{\"rule\":\"week_minutes_max\",\"minutes_max\":600,\"minutes_left\":510}");
        assertThat(timeQuotas(BOB)).singleElement().asString().contains("\"minutes_left\":600");
    }

    private List<String> timeQuotas(int student) {
        JsonObject all = json(node.send(node.by(student, "/v1/seats/3/actions")));
        return all.getAsJsonArray("time_quotas").asList().stream()
                .map(JsonElement::toString)
                .toList();
    }

    @Test
    void listedSeatActionsMatchTheRules() {
        assertThat(action(ALICE, "SIT_DOWN").get("allowed").getAsBoolean()).isTrue();
        int id = json(reserve(ALICE, slot(3, 10, 60))).get("id").getAsInt();

        JsonObject early = action(ALICE, "CHECK_IN");
        assertThat(early.get("allowed").getAsBoolean()).isFalse();
        HttpResponse<String> refused = node.send(post(node.by(ALICE, "/v1/reservations/" + id + ":checkIn"), ""));
        assertThat(early.get("reason")).isEqualTo(json(refused).get("reason"));
        assertThat(early.get("text")).isEqualTo(json(refused).get("detail"));
        assertThat(action(ALICE, "EXTEND").get("allowed").getAsBoolean()).isTrue();
        assertThat(action(ALICE, "SIT_DOWN").get("reason").getAsString()).isEqualTo("SEAT_TAKEN");
        assertThat(action(BOB, "SIT_DOWN").toString())
                .contains("SEAT_TAKEN", minutes(10).toString());

        assertThat(node.send(node.by(BOB, "/v1/seats/3/reservations")).statusCode())
                .isEqualTo(403);
        assertThat(node.send(node.byStaff("/v1/seats/3/reservations")).body()).contains("Alice Johnson");
        assertThat(node.send(node.byStaff("/v1/seats/999/reservations")).statusCode())
                .isEqualTo(404);
    }

    @Test
    void reservingATakenSeatReturnsAConflictWithItsTime() {
        reserve(ALICE, slot(3, 10, 60));
        HttpResponse<String> refused = reserve(BOB, slot(3, 30, 90));

        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(refused.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        assertThat(json(refused).get("reason").getAsString()).isEqualTo("SEAT_TAKEN");
        assertThat(json(refused).getAsJsonObject("details").get("start_time").getAsString())
                .isEqualTo(minutes(10).toString());
    }

    @Test
    void staffSetRulesAndRefusalsSayWhenReservingIsPossible() {
        String rules = "{\"branch\":\"main library\",\"minutes_max\":60,\"ahead_hours_max\":1}";
        assertThat(node.send(post(node.by(ALICE, "/v1/bookingRules:set"), rules))
                        .statusCode())
                .isEqualTo(403);
        assertThat(json(node.send(post(node.byStaff("/v1/bookingRules:set"), rules)))
                        .get("branch")
                        .getAsString())
                .isEqualTo("Main Library");

        JsonObject refused = json(reserve(ALICE, slot(3, 90, 120)));
        assertThat(refused.get("reason").getAsString()).isEqualTo("NOT_OPEN_YET");
        assertThat(refused.getAsJsonObject("details").get("possible_from_time").getAsString())
                .isEqualTo(minutes(30).toString());
        JsonObject here = json(node.send(node.by(ALICE, "/v1/branches/Main%20Library/bookingRules")));
        assertThat(here.get("minutes_max").getAsInt()).isEqualTo(60);
        var tooMuch = "{\"minutes_max\":100000}";
        assertThat(json(node.send(post(node.byStaff("/v1/bookingRules:set"), tooMuch)))
                        .get("detail")
                        .getAsString())
                .contains("minutes_max is 1 to 1440");
    }

    @Test
    void userSitsDownTakesABreakAndChecksOut() {
        node.send(post(node.byStaff("/v1/bookingRules:set"), "{\"away_minutes\":30}"));
        JsonObject there =
                json(node.send(post(node.by(ALICE, "/v1/seats/3:sitDown"), "{\"end_time\":\"" + minutes(90) + "\"}")));
        assertThat(there.get("status").getAsString()).isEqualTo("CHECKED_IN");
        String path = "/v1/reservations/" + there.get("id").getAsInt();
        JsonObject away = json(node.send(post(node.by(ALICE, path + ":stepAway"), "")));
        assertThat(away.get("away").getAsBoolean()).isTrue();
        assertThat(away.has("check_in_deadline")).isTrue();
        assertThat(json(node.send(post(node.by(ALICE, path + ":checkIn"), "")))
                        .get("away")
                        .getAsBoolean())
                .isFalse();
        assertThat(json(node.send(post(node.by(ALICE, path + ":end"), "")))
                        .get("status")
                        .getAsString())
                .isEqualTo("COMPLETED");
    }

    @Test
    void reservationCanBeMovedToAnotherSeat() {
        int id = json(reserve(ALICE, slot(3, 10, 60))).get("id").getAsInt();
        JsonObject moved = json(node.send(post(node.by(ALICE, "/v1/reservations/" + id + ":move"), "{\"seat_id\":4}")));
        assertThat(moved.get("seat_id").getAsInt()).isEqualTo(4);
        String again = "/v1/reservations/" + moved.get("id") + ":move";
        JsonObject movedTwice = json(node.send(post(node.by(ALICE, again), "{\"seat_id\":5}")));
        assertThat(movedTwice.get("first_id").getAsInt()).isEqualTo(id);
        assertThat(json(reserve(BOB, slot(3, 10, 60))).get("status").getAsString())
                .isEqualTo("CONFIRMED");
    }

    @Test
    void ownCancellationCanBeUndoneOnce() {
        int id = json(reserve(ALICE, slot(3, 10, 60))).get("id").getAsInt();
        String path = "/v1/reservations/" + id;
        node.send(post(node.by(ALICE, path + ":cancel"), "{}"));
        assertThat(node.send(post(node.by(BOB, path + ":undo"), "{}")).statusCode())
                .isEqualTo(403);

        JsonObject resumed = json(node.send(post(node.by(ALICE, path + ":undo"), "{}")));
        assertThat(resumed.get("status").getAsString()).isEqualTo("CONFIRMED");
        assertThat(resumed.get("first_id").getAsInt()).isEqualTo(id);
        assertThat(json(node.send(node.by(ALICE, path))).get("continued").getAsBoolean())
                .isTrue();
        assertThat(node.send(post(node.by(ALICE, path + ":undo"), "{}")).body()).contains("CANNOT_UNDO");
    }

    private JsonObject reserveSeveral(String rest) {
        return json(node.send(post(node.by(ALICE, "/v1/reservations:batchCreate"), "{\"reservations\":[" + rest)));
    }

    @Test
    void weeklyBatchReservesAllSeatsOrNone() {
        JsonObject made = reserveSeveral(slot(3, 10, 60) + "," + slot(4, 10, 60) + "],\"weeks\":3}");
        assertThat(seats(made)).containsExactly(3, 4, 3, 4, 3, 4);
        JsonObject refused = reserveSeveral(slot(5, 10, 60) + "," + slot(4, 10, 60) + "]}");
        assertThat(refused.get("reason").getAsString()).isEqualTo("SEAT_TAKEN");
        assertThat(refused.getAsJsonObject("details").get("item").getAsString()).isEqualTo("2");
        assertThat(reserveSeveral("]}").get("detail").getAsString()).contains("at least one seat");
        assertThat(reserveSeveral(slot(5, 10, 60) + "],\"weeks\":101}")
                        .get("detail")
                        .getAsString())
                .contains("at most 100");
    }

    @Test
    void releasedSeatIsHeldForTheFirstUserOnTheWaitlist() {
        node.send(post(node.byStaff("/v1/bookingRules:set"), "{\"hold_minutes\":10}"));
        int id = json(reserve(ALICE, slot(3, 10, 60))).get("id").getAsInt();
        JsonObject waits = json(node.send(post(node.by(BOB, "/v1/waitlist"), "{\"seat_id\":3}")));
        assertThat(waits.get("place").getAsInt()).isEqualTo(1);
        node.send(post(node.by(ALICE, "/v1/reservations/" + id + ":cancel"), ""));

        JsonObject told = json(node.send(node.by(BOB, "/v1/users/me/waitlist")))
                .getAsJsonArray("entries")
                .get(0)
                .getAsJsonObject();
        assertThat(told.get("held").getAsBoolean()).isTrue();
        assertThat(json(reserve(ALICE, slot(3, 10, 60))).get("reason").getAsString())
                .isEqualTo("OFFERED");
        assertThat(json(reserve(BOB, slot(3, 10, 60))).get("status").getAsString())
                .isEqualTo("CONFIRMED");
    }

    @Test
    void waitlistEntryWithAnEndTimeIsNotifiedImmediatelyIfASeatIsFree() {
        String span = slot(0, 20, 60).replace("start_time", "desired_time").replace("end_time", "desired_end_time");
        JsonObject told = json(node.send(
                post(node.by(BOB, "/v1/waitlist"), span.replace("\"seat_id\":0", "\"branch\":\"Main Library\""))));
        assertThat(told.get("place").getAsInt()).as(told.toString()).isZero();
        assertThat(told.has("notify_time")).as(told.toString()).isTrue();

        JsonObject halfSaid = json(node.send(
                post(node.by(BOB, "/v1/waitlist"), "{\"seat_id\":3,\"desired_end_time\":\"2030-01-01T10:00:00Z\"}")));
        assertThat(halfSaid.toString()).contains("desired_time");
    }

    @Test
    void staffCanCloseASeat() {
        reserve(ALICE, slot(3, 10, 60));
        JsonCalls.staff(node).ok("PATCH /v1/seats/3", "{'people':40}"); // no other seat is similar
        var patch = HttpRequest.BodyPublishers.ofString("{\"closed\":true,\"label\":\"A-3\"}");
        var refused = node.send(node.byStaff("/v1/seats/3")
                .header("Content-Type", "application/json")
                .method("PATCH", patch));
        assertThat(json(refused).get("reason").getAsString()).isEqualTo("SEAT_HAS_RESERVATIONS");
        var all =
                HttpRequest.BodyPublishers.ofString("{\"closed\":true,\"label\":\"A-3\",\"cancel_reservations\":true}");
        JsonObject closed = json(node.send(node.byStaff("/v1/seats/3")
                .header("Content-Type", "application/json")
                .method("PATCH", all)));
        assertThat(closed.get("state").getAsString()).isEqualTo("CLOSED");
        assertThat(closed.get("label").getAsString()).isEqualTo("A-3");
    }

    @Test
    void reportCountsCancelledReservationsToo() {
        int id = json(reserve(ALICE, slot(3, 10, 60))).get("id").getAsInt();
        node.send(post(node.by(ALICE, "/v1/reservations/" + id + ":cancel"), ""));
        reserve(BOB, slot(3, 10, 60));
        String path = "/v1/branches/main%20library/report";
        JsonObject silent = json(node.send(node.byStaff(path))).getAsJsonArray("areas").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(area -> area.get("reservations").getAsInt() > 0)
                .findFirst()
                .orElseThrow();
        assertThat(silent.get("reservations").getAsInt()).isEqualTo(2);
        assertThat(silent.get("cancelled").getAsInt()).isEqualTo(1);
        assertThat(node.send(node.by(ALICE, path)).statusCode()).isEqualTo(403);
        assertThat(node.send(node.byStaff(path + ":export?format=CSV&table=AREAS"))
                        .body())
                .contains("no_shows");
        assertThat(json(node.send(node.byStaff(path + "?first_day=2026-13-01")))
                        .get("detail")
                        .getAsString())
                .contains("no date");
        assertThat(node.send(node.byStaff("/v1/branches/Nowhere/report")).statusCode())
                .isEqualTo(404);
    }

    @Test
    void importedHolidaysCloseTheLibrary() {
        String day = minutes(3 * 24 * 60).toString().substring(0, 10);
        String calendar = "BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART;VALUE=DATE:" + day.replace("-", "")
                + "\nSUMMARY:Holiday\nEND:VEVENT\nEND:VCALENDAR\n";
        String file = Base64.getEncoder().encodeToString(calendar.getBytes(StandardCharsets.UTF_8));
        String path = "/v1/openingHours:importHolidays";
        JsonObject set = json(node.send(post(node.byStaff(path), "{\"file\":\"" + file + "\"}")));
        assertThat(set.get("special_days").toString()).contains(day, "Holiday");
        String open = "{\"special_days\":[{\"date\":\"" + day
                + "\",\"open_times\":[{\"opens\":\"08:00\",\"closes\":\"12:00\"}]}]}";
        node.send(post(node.byStaff("/v1/openingHours:setSpecialDays"), open));
        assertThat(node.send(post(node.byStaff(path), "{\"file\":\"" + file + "\"}"))
                        .body())
                .as("what staff have said stays")
                .contains("12:00");
        String table = Base64.getEncoder().encodeToString("day,name".getBytes(StandardCharsets.UTF_8));
        assertThat(json(node.send(post(node.byStaff(path), "{\"file\":\"" + table + "\"}")))
                        .get("detail")
                        .getAsString())
                .contains("no calendar file");
    }

    @Test
    void validateOnlyRequestReservesNothing() {
        String asks = slot(3, 10, 60).replace("}", ",\"validate_only\":true}");
        assertThat(json(reserve(ALICE, asks)).get("id").getAsInt()).isZero();
        assertThat(json(reserve(BOB, slot(3, 10, 60))).get("id").getAsInt()).isPositive();
        assertThat(json(reserve(ALICE, asks)).get("reason").getAsString()).isEqualTo("SEAT_TAKEN");
    }

    @Test
    void branchAndAreaNamesMatchIgnoringCaseAndTrailingSpace() {
        for (String list : List.of("/seats?area=Silent%20Study%20Zone", "/areas")) {
            var exact = json(node.send(node.by(ALICE, "/v1/branches/Main%20Library" + list)));
            assertThat(exact.toString()).contains("Main Library");
            assertThat(json(node.send(
                            node.by(ALICE, "/v1/branches/main%20library%20" + list.toLowerCase(Locale.ROOT)))))
                    .isEqualTo(exact);
        }
    }

    @Test
    void repeatedRequestRunsOnceAndIsMarkedAsReplayed() {
        var first = node.send(post(node.by(ALICE, "/v1/reservations").header("Idempotency-Key", "k"), slot(3, 10, 60)));
        var again = node.send(post(node.by(ALICE, "/v1/reservations").header("Idempotency-Key", "k"), slot(3, 10, 60)));

        assertThat(first.headers().firstValue("Idempotency-Replayed")).isEmpty();
        assertThat(again.headers().firstValue("Idempotency-Replayed")).hasValue("true");
        assertThat(again.body()).isEqualTo(first.body().replace("\"replayed\":false", "\"replayed\":true"));
    }

    @Test
    void upcomingReservationsAreListedFirstAcrossPages() {
        reserve(ALICE, slot(1, 300, 360));
        reserve(ALICE, slot(2, 10, 60));
        int cancelled = json(reserve(ALICE, slot(3, 70, 80))).get("id").getAsInt();
        node.send(post(node.by(ALICE, "/v1/reservations/" + cancelled + ":cancel"), ""));

        String path = "/v1/users/me/reservations?page_size=2";
        JsonObject first = json(node.send(node.by(ALICE, path)));
        String token = first.get("next_page_token").getAsString();
        JsonObject second = json(node.send(node.by(ALICE, path + "&page_token=" + token)));

        assertThat(seats(first)).containsExactly(2, 1);
        assertThat(seats(second)).containsExactly(3);
        assertThat(second.get("next_page_token").getAsString()).isEmpty();

        int last = first.getAsJsonArray("reservations")
                .get(1)
                .getAsJsonObject()
                .get("id")
                .getAsInt();
        reserve(ALICE, slot(4, 400, 420));
        node.send(post(node.by(ALICE, "/v1/reservations/" + last + ":cancel"), ""));
        assertThat(seats(json(node.send(node.by(ALICE, path + "&page_token=" + token)))))
                .as("the page ended at one that was cancelled since")
                .containsExactly(4, 1);
    }

    private static List<Integer> seats(JsonObject list) {
        return list.getAsJsonArray("reservations").asList().stream()
                .map(each -> each.getAsJsonObject().get("seat_id").getAsInt())
                .toList();
    }

    @Test
    void availabilityReturnsTheNextFreePeriodOfTheSameLength() {
        reserve(ALICE, slot(3, 10, 60));
        reserve(BOB, slot(3, 90, 120));
        String path = "/v1/seats/3/availability?start_time=" + minutes(0) + "&end_time=" + minutes(40);
        JsonObject found = json(node.send(node.by(ALICE, path)));

        assertThat(found.get("available").getAsBoolean()).isFalse();
        assertThat(found.getAsJsonArray("conflicts")).hasSize(1);
        assertThat(found.get("next_start_time").getAsString())
                .isEqualTo(minutes(120).toString());
    }

    @Test
    void unchangedSeatListReturnsNotModified() {
        String path = "/v1/branches/Main%20Library/seats";
        String tag =
                node.send(node.by(ALICE, path)).headers().firstValue("ETag").orElseThrow();

        assertThat(node.send(node.by(ALICE, path).header("If-None-Match", tag)).statusCode())
                .isEqualTo(304);
        reserve(ALICE, slot(3, 10, 60));
        assertThat(node.send(node.by(ALICE, path).header("If-None-Match", tag)).statusCode())
                .isEqualTo(200);
    }

    @Test
    void backupIsDownloadedAsAFile() throws Exception {
        try (var file = node.open(node.byStaff("/v1/node/backup")).body()) {
            assertThat(file.readAllBytes()).hasSize(300_000);
        }
    }
}
