package dlsms.feature.reservations;

import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.core.model.command.LibraryCommand;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import dlsms.service.Call;
import dlsms.service.TestNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReservationChangesOverHttpTest extends SingleNodeTestBase {

    private static final String PATH = "/v1/reservations:change";
    private static final String CHANGE = "POST " + PATH;

    private JsonCalls staff;
    private JsonCalls eve;
    private Instant tomorrow;

    @BeforeEach
    void prepare() {
        staff = JsonCalls.staff(node);
        eve = JsonCalls.student(node, "Eve");
        tomorrow = node.testNode.clock.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1));
    }

    private Instant hour(int hour) {
        return tomorrow.plus(Duration.ofHours(hour));
    }

    private int reserve(JsonCalls student, int seat, int from, int until) {
        String body = "{'seat_id':%d,'start_time':'%s','end_time':'%s'}".formatted(seat, hour(from), hour(until));
        return student.ok("POST /v1/reservations", body).get("id").getAsInt();
    }

    private static List<JsonObject> list(JsonObject parent, String name) {
        return parent.getAsJsonArray(name).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    private static String text(JsonObject root, String... path) {
        JsonElement element = root;
        for (String name : path) {
            element = element.getAsJsonObject().get(name);
        }
        return element.getAsString();
    }

    @Test
    void previewHasWhatTheDialogShowsAndItsTokenMakesTheChanges() {
        staff.ok("POST /v1/bookingRules:set", "{'minutes_max':240}");
        int longer = reserve(eve, 3, 9, 12);
        int blocked = reserve(eve, 3, 18, 19);
        reserve(JsonCalls.student(node, "Fay"), 4, 18, 19);
        String changes =
                "'changes':[{'reservation_id':%d,'seat_id':4,'end_time':'%s'},{'reservation_id':%d,'seat_id':4}]"
                        .formatted(longer, hour(15), blocked);

        JsonObject preview = staff.ok(CHANGE, "{" + changes + ",'validate_only':true}");

        JsonObject first = list(preview, "previews").getFirst();
        assertThat(text(first, "user_name")).isEqualTo("Eve");
        assertThat(text(first, "before", "seat_id")).isEqualTo("3");
        assertThat(text(first, "after", "branch")).isEqualTo("Main Library");
        assertThat(text(first, "after", "end_time")).isEqualTo(hour(15).toString());
        assertThat(list(first, "overridden"))
                .extracting(rule -> text(rule, "reason") + " " + text(rule, "details", "minutes_max"))
                .containsExactly("LONGER_THAN_ALLOWED 240");
        assertThat(text(list(preview, "previews").getLast(), "refusal", "reason"))
                .isEqualTo("SEAT_TAKEN");
        assertThat(text(preview, "recipients", "page_only_count")).isEqualTo("1");
        assertThat(text(eve.get("/v1/reservations/" + longer), "status")).isEqualTo("CONFIRMED");

        String body =
                "{%s,'reason':'New carpet','preview_token':'%s'}".formatted(changes, text(preview, "preview_token"));
        assertThat(list(staff.ok(CHANGE, body), "reservations"))
                .extracting(moved -> text(moved, "seat_id") + " " + text(moved, "end_time"))
                .containsExactly("4 " + hour(15));
        assertThat(list(eve.get("/v1/users/me/notices"), "notices"))
                .extracting(notice -> text(notice, "kind") + " " + text(notice, "reason"))
                .containsExactly("MOVED New carpet");
        assertThat(staff.outcome(CHANGE, body)).isEqualTo("PREVIEW_OUTDATED");
    }

    @Test
    void previewDoesNotSayWhenTheUsersOtherReservationIs() {
        staff.ok("POST /v1/bookingRules:set", "{'seats_at_a_time_max':1}");
        int longer = reserve(eve, 3, 9, 10);
        reserve(eve, 26, 11, 12);
        String body = "{'changes':[{'reservation_id':%d,'end_time':'%s'}],'validate_only':true}";

        JsonObject item = list(staff.ok(CHANGE, body.formatted(longer, hour(13))), "previews")
                .getFirst();

        assertThat(item.get("overridden").toString()).contains("HAS_SEAT_THEN").doesNotContain("_time\"");
    }

    @Test
    void erasureHidesTheReasonsOfAListAndOfASeriesInTheLog() {
        String series = "{'user':'%d','weeks':2,'reason':'Tutoring','reservations':"
                + "[{'seat_id':3,'start_time':'%s','end_time':'%s'}]}";
        JsonObject first = list(
                        staff.ok("POST /v1/reservations:batchCreate", series.formatted(eve.id(), hour(9), hour(10))),
                        "reservations")
                .getFirst();
        staff.ok(
                CHANGE,
                "{'reason':'Illness','changes':[{'reservation_id':%s,'cancel':true}]}".formatted(first.get("id")));
        assertThat(staff.get("/v1/node/log").toString()).contains("Tutoring", "Illness");

        staff.ok("POST /v1/users/" + eve.id() + ":erase", "{}");

        assertThat(staff.get("/v1/node/log").toString()).doesNotContain("Tutoring", "Illness");
    }

    @Test
    void erasureRemovesAListsReasonFromTheNoticesOfTheOthers() {
        JsonCalls olaf = JsonCalls.student(node, "Olaf");
        String cancel = "{'reservation_id':%d,'cancel':true}";
        String changes = cancel.formatted(reserve(eve, 3, 9, 10)) + "," + cancel.formatted(reserve(olaf, 4, 9, 10));
        staff.ok(CHANGE, "{'reason':'Eve is ill','changes':[" + changes + "]}");
        assertThat(olaf.get("/v1/users/me/notices").toString()).contains("Eve is ill");

        staff.ok("POST /v1/users/" + eve.id() + ":erase", "{}");

        await().untilAsserted(() -> assertThat(olaf.get("/v1/users/me/notices").toString())
                .contains("CANCELLED")
                .doesNotContain("Eve"));
    }

    @Test
    void erasureOfAGuestRemovesTheReasonFromTheLogAndTheHostsNotices() {
        JsonCalls olaf = JsonCalls.student(node, "Olaf");
        staff.ok("PATCH /v1/seats/4", "{'group_room':true,'people':4}");
        String room = "{'user':'%d','seat_id':4,'start_time':'%s','end_time':'%s','guests':[%s],'reason':'For Eve'}";
        String guest = staff.get("/v1/users/" + eve.id()).get("student_id").toString();
        staff.ok("POST /v1/reservations", room.formatted(olaf.id(), hour(9), hour(10), guest));
        staff.ok(
                CHANGE,
                "{'reason':'Works','changes':[{'reservation_id':%d,'cancel':true}]}"
                        .formatted(reserve(olaf, 3, 12, 13)));
        assertThat(olaf.get("/v1/users/me/notices").toString()).contains("For Eve", "Works");
        assertThat(staff.get("/v1/node/log").toString()).contains("For Eve");

        staff.ok("POST /v1/users/" + eve.id() + ":erase", "{}");

        await().untilAsserted(() -> assertThat(olaf.get("/v1/users/me/notices").toString())
                .contains("Works")
                .doesNotContain("For Eve"));
        assertThat(staff.get("/v1/node/log").toString()).contains("Works").doesNotContain("For Eve");
    }

    @Test
    void retryByFormerStaffShowsNoPerson() {
        JsonCalls dora = JsonCalls.student(node, "Dora");
        String rights = "{'staff_of':{'role':'DESK','branches':['%s']}}";
        staff.ok("PATCH /v1/users/" + dora.id(), rights.formatted("Main Library"));
        String body = "{\"changes\":[{\"reservation_id\":%d,\"cancel\":true}]}".formatted(reserve(eve, 3, 9, 10));
        var request = post(dora.request(PATH).header("Idempotency-Key", "one"), body);
        assertThat(node.send(request).body()).contains("Eve");

        staff.ok("PATCH /v1/users/" + dora.id(), rights.formatted("Science Library"));

        assertThat(node.send(request).body()).doesNotContain("Eve");
    }

    @Test
    void retryIsAnsweredAsTheFirstTime() {
        String body = "{'changes':[{'reservation_id':%d,'cancel':true},{'reservation_id':%d,'cancel':true}]}"
                .formatted(reserve(eve, 3, 9, 10), reserve(eve, 3, 11, 12))
                .replace('\'', '"');
        var request = post(eve.request(PATH).header("Idempotency-Key", "all"), body);

        List<JsonObject> first = list(json(node.send(request)), "reservations");
        List<JsonObject> second = list(json(node.send(request)), "reservations");

        assertThat(first).extracting(each -> text(each, "status")).containsExactly("CANCELLED", "CANCELLED");
        assertThat(second).allMatch(each -> each.remove("replayed").getAsBoolean());
        first.forEach(each -> each.remove("replayed"));
        assertThat(second).isEqualTo(first);
    }

    @Test
    void previewRevealsNothingAboutSomebodyElsesReservation() {
        String body = "{'changes':[{'reservation_id':%d,'cancel':true}],'validate_only':true}"
                .formatted(reserve(eve, 3, 9, 10));

        JsonObject item = list(JsonCalls.student(node, "Fay").ok(CHANGE, body), "previews")
                .getFirst();

        assertThat(text(item, "refusal", "reason")).isEqualTo("NOT_ALLOWED");
        assertThat(item.toString()).doesNotContain("Eve", "before");
    }

    @Test
    void noShowIsWithdrawnAfterItHasLeftMemory() {
        int missed = reserve(eve, 3, 9, 10);
        node.testNode.clock.advance(Duration.between(node.testNode.clock.now(), hour(11)));
        node.testNode.gateway.propose(Call.bySystem("", Duration.ofMinutes(1)), new LibraryCommand.Tick());
        staff = JsonCalls.staff(node); // a token lasts a day
        assertThat(text(staff.get("/v1/reservations/" + missed), "status")).isEqualTo("NO_SHOW");
        String changes = "'changes':[{'reservation_id':%d,'withdraw_no_show':true}]".formatted(missed);

        JsonObject preview = staff.ok(CHANGE, "{" + changes + ",'validate_only':true}");
        staff.ok(CHANGE, "{%s,'preview_token':'%s'}".formatted(changes, text(preview, "preview_token")));

        assertThat(text(staff.get("/v1/reservations/" + missed), "status")).isEqualTo("CANCELLED");
    }

    @Test
    void duringAnUpgradeOnlySingleChangesArePossible(@TempDir Path folder) throws IOException {
        try (var old = new WebNode(TestNode.atOldestLevel(folder))) {
            JsonCalls desk = JsonCalls.staff(old);
            JsonCalls fay = JsonCalls.student(old, "Fay");
            String move =
                    "{'reservation_id':%d,'seat_id':4,'end_time':'%s'}".formatted(reserve(fay, 3, 9, 10), hour(11));
            String cancel = "{'reservation_id':%d,'cancel':true}".formatted(reserve(fay, 3, 12, 13));

            assertThat(desk.outcome(CHANGE, "{'validate_only':true,'changes':[%s,%s]}".formatted(move, cancel)))
                    .isEqualTo("UPGRADE_UNDER_WAY");
            assertThat(desk.outcome(CHANGE, "{'changes':[%s,%s]}".formatted(move, cancel)))
                    .isEqualTo("UPGRADE_UNDER_WAY");
            for (String change : List.of(move, cancel)) {
                String token =
                        text(desk.ok(CHANGE, "{'validate_only':true,'changes':[" + change + "]}"), "preview_token");
                String body = "{'changes':[%s],'preview_token':'%s'}"
                        .formatted(change, token)
                        .replace('\'', '"');
                var request = post(desk.request(PATH).header("Idempotency-Key", token), body);
                assertThat(List.of(old.send(request), old.send(request)))
                        .extracting(HttpResponse::statusCode)
                        .containsOnly(200);
            }

            assertThat(list(fay.get("/v1/users/me/reservations?statuses=CONFIRMED"), "reservations"))
                    .extracting(each -> text(each, "seat_id") + " " + text(each, "end_time"))
                    .containsExactly("4 " + hour(11));
        }
    }

    @Test
    void badListsAreRefusedWithTheirField() {
        String tooMany = IntStream.rangeClosed(1, 1_001)
                .mapToObj("{'reservation_id':%d,'cancel':true}"::formatted)
                .collect(Collectors.joining(",", "{'validate_only':true,'changes':[", "]}"));
        assertThat(staff.send(CHANGE, tooMany).body()).contains("LIMIT_REACHED", "reservationChangesMax");

        assertBadField("changes", "{'changes':[]}");
        assertBadField("changes", "{'changes':[{'reservation_id':1},{'reservation_id':1}]}");
        assertBadField("cancel", "{'changes':[{'reservation_id':1,'cancel':true,'seat_id':2}]}");
        assertBadField(
                "withdraw_no_show", "{'changes':[{'reservation_id':1,'withdraw_no_show':true,'check_in':true}]}");
        assertBadField("similar_seat", "{'changes':[{'reservation_id':1,'similar_seat':true,'seat_id':2}]}");
        assertBadField("preview_token", "{'changes':[{'reservation_id':1}],'preview_token':'x'}");
    }

    private void assertBadField(String field, String body) {
        assertThat(text(json(staff.send(CHANGE, body)), "details", "field")).isEqualTo(field);
    }
}
