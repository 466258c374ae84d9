package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.core.model.value.Level;
import dlsms.feature.account.AuthenticatorApp;
import dlsms.tier.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Upgrades a cluster of the previous release that had no options. Nobody is locked out, and nothing is lost. */
@Tier.Release
class DefaultsUpgradeIT {

    private static final int MONTHS = 60;
    private static final String STRONG_PASSWORD = "kettle otter mainly forty";

    private OperatorCalls calls;

    @Test
    void everybodyCanSignInAndNothingIsDeleted() {
        try (var cluster = RealCluster.prepare("DefaultsUpgradeIT", 3, List.of())) {
            cluster.nodes().forEach(node -> cluster.switchVersion(node, ReleasedVersion.PREVIOUS.home()));
            cluster.startAll();
            awaitLevel(cluster, ReleasedVersion.PREVIOUS.level);
            calls = OperatorCalls.ofLeader(cluster);
            addPeople();
            addHistory();

            for (int number = 0; number < cluster.nodes().size(); number++) {
                cluster.node(number).terminate();
                RealNode upgraded =
                        cluster.switchVersion(cluster.node(number), Path.of("").toAbsolutePath());
                upgraded.launch();
                upgraded.awaitReady();
            }
            awaitLevel(cluster, Level.NEWEST.number());

            List.of("registered", "imported").forEach(id -> calls.call("POST /v1/sessions", signIn(id, "")));
            var librarian = new OperatorCalls(calls.server(), signInAsLibrarian());
            assertThat(json(librarian.call("GET /v1/sessions/current", "")).has("retention_undecided"))
                    .isTrue();
            // The leader looks for expired names twice a second.
            await().during(Duration.ofSeconds(3))
                    .untilAsserted(() -> assertThat(reservationCount()).isEqualTo(MONTHS));
            assertThat(importTable("users", "student_id,name\nregistered,Real Name\nimported,Ida\n")
                            .toString())
                    .contains("\"ended_password_count\":1");
            calls.call("POST /v1/sessions", signIn("imported", ""));

            librarian.call("PATCH /v1/settings", "{'keep_names_days':400}");
            assertThat(json(librarian.call("GET /v1/sessions/current", "")).has("retention_undecided"))
                    .isFalse();
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(reservationCount()).isEqualTo(13));
            cluster.awaitSameState();
        }
    }

    private static void awaitLevel(RealCluster cluster, int level) {
        await("all nodes are at level " + level)
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(cluster.operators())
                        .extracting(operator -> operator.status().getLevel())
                        .containsOnly(level));
    }

    private void addPeople() {
        calls.call("POST /v1/users", signIn("librarian", ",'name':'Lena'"));
        calls.call("POST /v1/users:register", signIn("registered", ",'name':'Rae'"));
        JsonObject account = importTable("users", "student_id,name\nimported,Ida\n")
                .getAsJsonArray("new_accounts")
                .get(0)
                .getAsJsonObject();
        calls.call("POST /v1/sessions:redeem", signIn("imported", ",'code':" + account.get("code")));
    }

    /** Adds a reservation every 30 days for five years. */
    private void addHistory() {
        calls.call("POST /v1/branches/Main/seats", "{'area':'Hall','label':'A1'}");
        calls.call("POST /v1/openingHours:set", "{'branch':'Main','time_zone':'Europe/Berlin'}");
        String rows = IntStream.rangeClosed(1, MONTHS)
                .mapToObj(month -> "Main,Hall,A1,%1$s 09:00,%1$s 12:00,registered\n"
                        .formatted(LocalDate.now().minusDays(30L * month)))
                .collect(Collectors.joining());
        importTable("reservations", "branch,area,label,start,end,student_id\n" + rows);
    }

    private String signInAsLibrarian() {
        String newPassword = ",'new_password':'" + STRONG_PASSWORD + "'";
        assertThat(calls.send("POST /v1/sessions", signIn("librarian", "")).body())
                .contains("PASSWORD_MUST_CHANGE");
        assertThat(calls.send("POST /v1/sessions", signIn("librarian", newPassword))
                        .body())
                .contains("SECOND_FACTOR_MISSING");
        JsonObject setup = JsonParser.parseString(
                        calls.send("POST /v1/sessions:beginSecondFactor", signIn("librarian", ""))
                                .body())
                .getAsJsonObject();
        String app = ",'second_factor_setup_id':%s,'second_factor_code':'%s'"
                .formatted(
                        setup.get("setup_id"),
                        AuthenticatorApp.code(setup.get("secret").getAsString(), Instant.now()));
        return json(calls.call("POST /v1/sessions", signIn("librarian", newPassword + app)))
                .get("token")
                .getAsString();
    }

    private int reservationCount() {
        return json(calls.call("GET /v1/users/student:registered/reservations?page_size=100", ""))
                .getAsJsonArray("reservations")
                .size();
    }

    private JsonObject importTable(String kind, String table) {
        String file = Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
        String report = calls.send("POST /v1/" + kind + ":import", "{'file':'" + file + "'}")
                .body();
        assertThat(report).contains("\"done\":true");
        return json(report);
    }

    private static String signIn(String id, String more) {
        return "{'student_id':'%s','password':'password123'%s}".formatted(id, more);
    }

    private static JsonObject json(String text) {
        return JsonParser.parseString(text).getAsJsonObject();
    }
}
