package dlsms.feature.reservations;

import static dlsms.http.JsonCalls.account;
import static dlsms.http.JsonCalls.student;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what hosts learn about guests, and that they can't pester them. */
class GuestPrivacyTest {

    private static WebNode node;
    private static JsonCalls staff;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        staff = JsonCalls.staff(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private int room;

    @BeforeEach
    void addRoom() {
        room = staff.ok("POST /v1/branches/Main Library/seats", "{'area':'Rooms','people':4}")
                .get("id")
                .getAsInt();
    }

    private String request(String more) {
        Instant start = node.one.clock.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
        return "{'seat_id':%d,'start_time':'%s','end_time':'%s',%s}"
                .formatted(room, start, start.plusSeconds(3_600), more);
    }

    private String invite(JsonCalls host, String guest) {
        return "POST /v1/reservations/"
                + host.ok("POST /v1/reservations", request("'guests':['" + guest + "']"))
                        .get("id");
    }

    @Test
    void dryRunDoesNotRevealWhoseAddressItIs() {
        JsonCalls host = student(node, "curious");
        account(node, "owner", "{'email':'known@example.org'}");
        student(node, "other");

        List<String> parties = Stream.of("owner", "other")
                .map(id -> host.ok(
                                "POST /v1/reservations",
                                request("'validate_only':true,'guests':['known@example.org','" + id + "']"))
                        .get("party")
                        .toString()
                        .replace(id, "ID"))
                .toList();
        assertThat(parties.getFirst()).contains("known@example.org", "ID").isEqualTo(parties.getLast());
    }

    @Test
    void hostSeesTheIdentifierThatTheyEnteredLast() {
        JsonCalls host = student(node, "switcher");
        account(node, "twice", "{'email':'twice@example.org'}");

        JsonObject changed = host.ok(invite(host, "twice@example.org") + ":setParty", "{'guests':['twice']}");
        assertThat(changed.toString()).contains("twice").doesNotContain("@example.org");
    }

    @Test
    void guestWhoDeclinedIsNotInvitedAgain() {
        JsonCalls host = student(node, "insistent");
        JsonCalls guest = student(node, "unwilling");
        String meeting = invite(host, "unwilling");
        guest.ok(meeting + ":answer", "{'accept':false}");
        host.ok(meeting + ":setParty", "{'guests':[]}");
        host.ok(meeting + ":setParty", "{'guests':['unwilling']}");

        assertThat(guest.get("/v1/users/me/notices").getAsJsonArray("notices")).hasSize(1);
    }

    @Test
    void onePersonCanBeInvitedOnlyTenTimesInARow() {
        JsonCalls host = student(node, "pest");
        student(node, "victim");
        student(node, "friend");
        for (int round = 0; round < 10; round++) {
            host.ok(invite(host, "victim") + ":cancel", "{}");
        }

        assertThat(host.send("POST /v1/reservations", request("'guests':['victim']"))
                        .body())
                .contains("invitationsMax");
        assertThat(host.outcome(invite(host, "friend") + ":setParty", "{'guests':['victim']}"))
                .isEqualTo("BUSY");
    }

    @Test
    void erasedHostsNameLeavesTheGuestsNotices() {
        JsonCalls host = student(node, "Vera");
        JsonCalls guest = student(node, "remaining");
        invite(host, "remaining");
        assertThat(guest.get("/v1/users/me/notices").toString()).contains("Vera");
        staff.ok("POST /v1/users/student:Vera:erase", "{}");

        for (String part : List.of("notices", "invitations", "personalData")) {
            assertThat(guest.get("/v1/users/me/" + part).toString()).doesNotContain("Vera", "somebody");
        }
    }
}
