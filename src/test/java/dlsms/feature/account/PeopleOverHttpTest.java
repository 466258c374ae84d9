package dlsms.feature.account;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.SingleNodeTestBase;
import dlsms.integration.sheet.calendar.ValidCalendar;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class PeopleOverHttpTest extends SingleNodeTestBase {

    @Test
    void changingAPasswordRequiresTheOldPassword() {
        String wrong = "{\"old_password\":\"password124\",\"password\":\"correct horse\"}";
        assertThat(node.send(post(node.by(ALICE, "/v1/users/me:setPassword"), wrong))
                        .statusCode())
                .isEqualTo(401);
        String right = wrong.replace("124", "123");
        assertThat(node.send(post(node.by(ALICE, "/v1/users/me:setPassword"), right))
                        .statusCode())
                .isEqualTo(200);
        String logIn = "{\"student_id\":\"S2021001\",\"password\":\"correct horse\"}";
        assertThat(node.send(post(node.by(BOB, "/v1/sessions"), logIn)).statusCode())
                .isEqualTo(200);
    }

    @Test
    void userGetsNoticesForBlockingUnblockingAndPasswordResets() {
        String blocked = "{\"blocked\":%b,\"reason\":\"Card lost\"}";
        for (boolean each : new boolean[] {true, false}) {
            assertThat(node.send(node.byStaff("/v1/users/" + ALICE)
                                    .header("Content-Type", "application/json")
                                    .method("PATCH", HttpRequest.BodyPublishers.ofString(blocked.formatted(each))))
                            .statusCode())
                    .isEqualTo(200);
        }
        node.send(post(node.byStaff("/v1/users/" + ALICE + ":setPassword"), "{\"password\":\"correct horse\"}"));
        String notices = node.send(node.by(ALICE, "/v1/users/me/notices")).body();
        assertThat(notices).containsSubsequence("PASSWORD_SET", "UNBLOCKED", "Card lost", "\"BLOCKED\"", "Card lost");
    }

    @Test
    void calendarFeedListsTheUsersReservations() {
        Instant start = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
        String slot =
                "{\"seat_id\":3,\"start_time\":\"" + start + "\",\"end_time\":\"" + start.plusSeconds(3_600) + "\"}";
        node.send(post(node.by(ALICE, "/v1/reservations"), slot));
        String path = json(node.send(node.by(ALICE, "/v1/users/me/calendarAddress")))
                .get("path")
                .getAsString();

        HttpResponse<String> calendar = node.send(node.request(path));
        assertThat(calendar.headers().firstValue("Content-Type")).contains("text/calendar; charset=utf-8");
        assertThat(calendar.body())
                .startsWith("BEGIN:VCALENDAR")
                .contains(
                        "DTSTART:" + start.toString().replaceAll("[-:]", ""),
                        "NAME:Library seats",
                        "SUMMARY:Seat 3 · ",
                        "LOCATION:Main Library");

        ValidCalendar.of(calendar.body());
        node.testNode.clock.advance(Duration.ofMinutes(1));
        assertThat(node.send(node.request(path)).body()).isEqualTo(calendar.body());

        // Calendar clients ignore an update unless its sequence number is higher.
        int first = revision(calendar.body());
        String name = "{\"name\":\"Central Library\"}";
        assertThat(node.send(node.byStaff("/v1/branches/Main%20Library")
                        .header("Content-Type", "application/json")
                        .method("PATCH", HttpRequest.BodyPublishers.ofString(name))))
                .returns(200, HttpResponse::statusCode);
        String later = node.send(node.request(path + "?language=de")).body();
        assertThat(later).contains("NAME:Bibliotheksplätze", "SUMMARY:Platz 3 · ", "LOCATION:Central Library");
        assertThat(revision(later)).isGreaterThan(first);

        assertThat(node.send(node.request(path.replace("-", "-0").replaceFirst(".\\.ics", ".ics")))
                        .statusCode())
                .isEqualTo(404);
        node.send(post(node.by(ALICE, "/v1/users/me:signOut"), ""));
        assertThat(node.send(node.request(path)).statusCode())
                .as("an old address")
                .isEqualTo(404);
    }

    private static int revision(String calendar) {
        return calendar.lines()
                .filter(line -> line.startsWith("SEQUENCE:"))
                .mapToInt(line -> Integer.parseInt(line.substring("SEQUENCE:".length())))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void userSearchIgnoresAccents() {
        String people = "id,name\n0901,José Núñez\n0902,Işık Weiß\n0903,Jürgen Müller\n";
        String table = Base64.getEncoder().encodeToString(people.getBytes(StandardCharsets.UTF_8));
        node.send(post(node.byStaff("/v1/users:import"), "{\"file\":\"" + table + "\"}"));
        for (String query : new String[] {"Jose+nunez", "isik+weiss", "mueller", "muller", "M%C3%9CLLER"}) {
            assertThat(json(node.send(node.byStaff("/v1/users?query=" + query))).getAsJsonArray("users"))
                    .as(query)
                    .hasSize(1);
        }
    }

    @Test
    void importedUserSetsAPasswordWithAOneTimeCode() {
        String table = Base64.getEncoder().encodeToString("id,name\n0815,Nora\n".getBytes(StandardCharsets.UTF_8));
        JsonObject report = json(node.send(post(node.byStaff("/v1/users:import"), "{\"file\":\"" + table + "\"}")));
        assertThat(report.toString()).contains("\"added\":1");
        String code = report.getAsJsonArray("new_accounts")
                .get(0)
                .getAsJsonObject()
                .get("code")
                .getAsString();
        String redeem = "{\"student_id\":\"0815\",\"code\":\""
                + code.toLowerCase(Locale.ROOT).replace("-", " ") + "\",\"password\":\"correct horse\"}";
        assertThat(json(node.send(post(node.by(BOB, "/v1/sessions:redeem"), redeem)))
                        .getAsJsonObject("user")
                        .get("name")
                        .getAsString())
                .isEqualTo("Nora");
        assertThat(node.send(post(node.by(BOB, "/v1/sessions:redeem"), redeem)).statusCode())
                .as("a code is good once")
                .isEqualTo(401);
        String logIn = "{\"student_id\":\"0815\",\"password\":\"correct horse\"}";
        assertThat(node.send(post(node.by(BOB, "/v1/sessions"), logIn)).statusCode())
                .isEqualTo(200);
        var export = node.send(node.byStaff("/v1/users:export?format=CSV"));
        assertThat(export.headers().firstValue("Content-Type")).hasValue("text/csv; charset=utf-8");
        assertThat(export.body()).contains("0815,Nora");
    }

    @Test
    void staffCreateAPasswordResetCodeForOneUser() {
        JsonObject made = json(node.send(post(node.byStaff("/v1/users/student:S2021002:createCode"), "")));
        String redeem = "{\"student_id\":\"S2021002\",\"code\":\""
                + made.get("code").getAsString() + "\",\"password\":\"correct horse\"}";
        assertThat(node.send(post(node.by(ALICE, "/v1/users/2:createCode"), "")).statusCode())
                .isEqualTo(403);
        assertThat(node.send(post(node.by(BOB, "/v1/sessions:redeem"), redeem.replace("S2021002", "S2021001")))
                        .statusCode())
                .isEqualTo(401);
        assertThat(node.send(post(node.by(BOB, "/v1/sessions:redeem"), redeem)).statusCode())
                .isEqualTo(200);
    }

    @Test
    void signOutEverywhereInvalidatesEarlierTokens() {
        var session = "{\"student_id\":\"S2021001\",\"password\":\"password123\"}";
        String token = json(node.send(post(node.by(BOB, "/v1/sessions"), session)))
                .get("token")
                .getAsString();
        node.testNode.clock.advance(Duration.ofSeconds(2));
        String bearer = "Bearer " + token;
        assertThat(node.send(node.request("/v1/users/me").header("Authorization", bearer))
                        .statusCode())
                .isEqualTo(200);
        assertThat(node.send(post(node.by(ALICE, "/v1/users/me:signOut"), "")).statusCode())
                .isEqualTo(200);
        assertThat(json(node.send(node.request("/v1/users/me").header("Authorization", bearer)))
                        .get("reason")
                        .getAsString())
                .isEqualTo("TOKEN_EXPIRED");
        assertThat(node.send(node.by(ALICE, "/v1/users/me")).statusCode())
                .as("a token that is made now")
                .isEqualTo(200);
    }

    @Test
    void staffLookUpUsersByStudentId() {
        JsonObject found = json(node.send(node.byStaff("/v1/users/student:S2021002")));
        assertThat(found.get("name").getAsString()).isEqualTo("Bob Smith");
        assertThat(node.send(node.byStaff("/v1/users/student:S9")).statusCode()).isEqualTo(404);
        assertThat(node.send(node.by(ALICE, "/v1/users/student:S2021002")).statusCode())
                .isEqualTo(403);
        JsonObject some = json(node.send(node.byStaff("/v1/users?query=grace")));
        assertThat(some.getAsJsonArray("users")).hasSize(1);
    }
}
