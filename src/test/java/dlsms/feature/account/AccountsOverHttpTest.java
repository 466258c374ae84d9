package dlsms.feature.account;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class AccountsOverHttpTest extends SingleNodeTestBase {

    private static final String ALICES = "/v1/users/student:S2021001";

    @Test
    void updateMaskSelectsTheFieldsToChange() {
        patch(node.byStaff(ALICES), "{\"card\":\"C-1\",\"group\":\"doctoral\"}");
        JsonObject changed = json(patch(
                node.byStaff(ALICES), "{\"update_mask\":\"card,staffOf\",\"name\":\"Eve\",\"group\":\"masters\"}"));
        assertThat(changed.get("card").getAsString()).isEmpty();
        assertThat(changed.get("group").getAsString()).isEqualTo("doctoral");
        assertThat(changed.get("name").getAsString()).isEqualTo("Alice Johnson");

        JsonObject refused = json(patch(node.byStaff(ALICES), "{\"update_mask\":\"id\",\"name\":\"Eve\"}"));
        assertThat(refused.get("detail").getAsString()).contains("only name, role, group", "can be changed, not [id]");
    }

    private HttpResponse<String> patch(HttpRequest.Builder request, String body) {
        return node.send(request.header("Content-Type", "application/json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(body)));
    }

    @Test
    void accountUpdateKeepsOmittedFields() {
        JsonObject changed =
                json(patch(node.byStaff(ALICES), "{\"group\":\"Doctoral\",\"name\":\"Alice <b>\",\"blocked\":true}"));
        assertThat(changed.get("group").getAsString()).isEqualTo("doctoral");
        assertThat(changed.get("role").getAsString()).isEqualTo("STUDENT");
        JsonObject own = json(node.send(node.by(ALICE, "/v1/users/me")));
        assertThat(own.get("name").getAsString()).isEqualTo("Alice <b>");
        assertThat(own.get("blocked").getAsBoolean()).isTrue();

        String slot = "{\"seat_id\":3,\"start_time\":\"" + node.testNode.clock.now() + "\",\"end_time\":\""
                + node.testNode.clock.now().plusSeconds(3_600) + "\"}";
        JsonObject refused = json(node.send(post(node.by(ALICE, "/v1/reservations"), slot)));
        assertThat(refused.get("reason").getAsString()).isEqualTo("BLOCKED");
        assertThat(json(patch(node.byStaff(ALICES), "{\"blocked\":false}"))
                        .get("group")
                        .getAsString())
                .isEqualTo("doctoral");
        assertThat(json(node.send(post(node.by(ALICE, "/v1/reservations"), slot)))
                        .get("status")
                        .getAsString())
                .isEqualTo("CONFIRMED");
    }

    @Test
    void userSeesTheBookingRulesOfTheirGroup() {
        patch(node.byStaff(ALICES), "{\"group\":\"doctoral\"}");
        node.send(post(node.byStaff("/v1/bookingRules:set"), "{\"minutes_max\":60}"));
        node.send(post(
                node.byStaff("/v1/bookingRules:set"),
                "{\"group\":\"Doctoral\",\"minutes_max\":240,\"ahead_from\":\"8:00\",\"ahead_days_max\":14}"));
        JsonObject rules = json(node.send(node.by(ALICE, "/v1/branches/Main%20Library/bookingRules")));
        assertThat(rules.get("minutes_max").getAsInt()).isEqualTo(240);
        assertThat(rules.get("ahead_from").getAsString()).isEqualTo("08:00");
        assertThat(json(node.send(post(node.byStaff("/v1/bookingRules:set"), "{\"ahead_from\":\"eight\"}")))
                        .get("detail")
                        .getAsString())
                .contains("'eight'", "08:30");
    }

    @Test
    void branchStaffHaveRightsOnlyInTheirBranch() {
        JsonObject bob = json(
                patch(node.byStaff("/v1/users/" + WebNode.BOB), "{\"staff_of\":{\"branches\":[\"main library\"]}}"));
        assertThat(bob.get("staff_branches").toString()).isEqualTo("[\"Main Library\"]");

        assertThat(node.send(node.by(WebNode.BOB, "/v1/users?query=alice")).statusCode())
                .isEqualTo(200);
        assertThat(node.send(node.by(ALICE, "/v1/users?query=bob")).statusCode())
                .isEqualTo(403);
        assertThat(reserveForAlice(3)).isEqualTo(200);
        assertThat(reserveForAlice(40)).isEqualTo(403);
        assertThat(patch(node.by(WebNode.BOB, ALICES), "{\"name\":\"A\"}").statusCode())
                .isEqualTo(403);
        assertThat(node.send(node.by(WebNode.BOB, "/v1/node")).statusCode()).isEqualTo(403);
        assertThat(importSeat("Main Library").get("done").getAsBoolean()).isTrue();
        assertThat(importSeat("Science Library").toString()).contains("Not allowed");
    }

    private JsonObject importSeat(String branch) {
        byte[] table = ("branch,area,label\n" + branch + ",Silent Study Zone,Z-1\n").getBytes(StandardCharsets.UTF_8);
        String file = Base64.getEncoder().encodeToString(table);
        return json(node.send(post(node.by(WebNode.BOB, "/v1/seats:import"), "{\"file\":\"" + file + "\"}")));
    }

    @Test
    void staffCanCorrectAStudentIdUnlessItIsTaken() {
        assertThat(patch(node.byStaff(ALICES), "{\"student_id\":\"s2021002\"}").statusCode())
                .as("that is Bob's")
                .isEqualTo(409);
        JsonObject alice = json(
                patch(node.byStaff(ALICES), "{\"student_id\":\"S-1\",\"blocked\":true,\"reason\":\"Typing error\"}"));
        assertThat(alice.get("student_id").getAsString()).isEqualTo("S-1");
        assertThat(json(node.send(node.byStaff("/v1/users/student:S-1"))).get("id"))
                .isEqualTo(alice.get("id"));
        patch(node.byStaff(ALICES), "{\"student_id\":\"S2021001\",\"blocked\":false}");
    }

    private int reserveForAlice(int seat) {
        String slot = "{\"user\":\"student:S2021001\",\"seat_id\":" + seat + ",\"start_time\":\""
                + node.testNode.clock.now() + "\",\"end_time\":\""
                + node.testNode.clock.now().plusSeconds(3_600) + "\"}";
        return node.send(post(node.by(WebNode.BOB, "/v1/reservations"), slot)).statusCode();
    }

    @Test
    void signingOutAnAccountRevokesItsApiKey() {
        var made = node.send(post(node.byStaff("/v1/apiKeys"), "{\"name\":\"Door panel\",\"days\":30}"));
        JsonObject key = json(made);
        assertThat(key.getAsJsonObject("user").get("student_id").getAsString()).isEqualTo("api:Door panel");
        assertThat(Instant.parse(key.get("expire_time").getAsString()))
                .isAfter(node.testNode.clock.now().plus(Duration.ofDays(29)));
        String bearer = "Bearer " + key.get("token").getAsString();

        node.testNode.clock.advance(Duration.ofDays(20));
        assertThat(node.send(node.request("/v1/branches").header("Authorization", bearer))
                        .statusCode())
                .isEqualTo(200);
        assertThat(node.send(node.request("/v1/users").header("Authorization", bearer))
                        .statusCode())
                .as("it has the rights of a student")
                .isEqualTo(403);

        node.send(post(node.byStaff("/v1/users/student:api:Door panel:signOut".replace(" ", "%20")), "{}"));
        assertThat(node.send(node.request("/v1/branches").header("Authorization", bearer))
                        .statusCode())
                .isEqualTo(401);
        assertThat(node.send(post(node.byStaff("/v1/apiKeys"), "{\"name\":\"Door panel\",\"days\":5000}"))
                        .body())
                .contains("days must be 1 to 1000");
        assertThat(node.send(post(node.by(ALICE, "/v1/apiKeys"), "{\"name\":\"Mine\"}"))
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void ruleDryRunEvaluatesPastReservationsWithoutSavingTheRules() {
        assertThat(node.send(post(
                                node.by(ALICE, "/v1/reservations"),
                                "{\"seat_id\":3,\"start_time\":\"" + node.testNode.clock.now() + "\",\"end_time\":\""
                                        + node.testNode.clock.now().plusSeconds(7_200) + "\"}"))
                        .statusCode())
                .isEqualTo(200);
        JsonObject trial = json(node.send(post(
                node.byStaff("/v1/bookingRules:try"),
                "{\"booking_rules\":{\"minutes_max\":60},"
                        + "\"more_booking_rules\":[{\"group\":\"doctoral\",\"minutes_max\":240}]}")));
        assertThat(trial.get("reservation_count").getAsInt()).isEqualTo(1);
        assertThat(trial.get("refused_count").getAsInt()).isEqualTo(1);
        assertThat(trial.get("freed_minutes").getAsString()).isEqualTo("120");
        assertThat(trial.get("reasons").toString()).contains("LONGER_THAN_ALLOWED");
        JsonObject dated = json(node.send(post(
                node.byStaff("/v1/bookingRules:try"),
                "{\"booking_rules\":{\"first_day\":\"2099-01-10\",\"last_day\":\"2099-01-20\","
                        + "\"groups_only\":\"nobody\",\"away_minutes\":20}}")));
        assertThat(dated.get("refused_count").getAsInt()).isEqualTo(1);
        assertThat(dated.get("untried_rules").toString()).isEqualTo("[\"away_minutes\"]");
        assertThat(json(node.send(post(
                                node.byStaff("/v1/bookingRules:try"),
                                "{\"booking_rules\":{\"branch\":\"Science Library\",\"minutes_max\":60}}")))
                        .get("reservation_count")
                        .getAsInt())
                .isZero();
        assertThat(json(node.send(post(node.byStaff("/v1/bookingRules:try"), "{\"day_count\":101}")))
                        .get("detail")
                        .getAsString())
                .contains("day_count");
        assertThat(json(node.send(node.by(ALICE, "/v1/branches/Main%20Library/bookingRules")))
                        .has("minutes_max"))
                .isFalse();
    }

    @Test
    void accountUpdateRequiresStaffAndValidInput() {
        assertThat(patch(node.by(ALICE, "/v1/users/me"), "{\"role\":\"STAFF\"}").statusCode())
                .isEqualTo(403);
        assertThat(json(patch(node.byStaff("/v1/users/999"), "{\"name\":\"Nobody\"}"))
                        .get("reason")
                        .getAsString())
                .isEqualTo("ACCOUNT_UNKNOWN");
        assertThat(json(patch(node.byStaff(ALICES), "{\"name\":\" \"}"))
                        .get("detail")
                        .getAsString())
                .contains("name must not be empty");
        assertThat(patch(node.byStaff(ALICES), "{\"role\":\"ROLE_UNSPECIFIED\"}")
                        .statusCode())
                .isEqualTo(400);
    }
}
