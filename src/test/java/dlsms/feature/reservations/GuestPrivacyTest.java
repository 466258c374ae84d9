package dlsms.feature.reservations;

import static dlsms.http.JsonCalls.account;
import static dlsms.http.JsonCalls.student;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dlsms.core.model.User;
import dlsms.core.storage.StoppedFolder;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.service.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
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
        try (var before = new WebNode(TestNode.withSampleData(folder))) {
            student(before, "twin");
            student(before, "sibling");
        }
        // Old data can contain IDs that look alike.
        StoppedFolder.changeUser(
                folder,
                "sibling",
                user -> new User(
                        user.id(),
                        "TWIN",
                        user.name(),
                        user.passwordHash(),
                        user.role(),
                        user.created(),
                        user.details()));
        node = new WebNode(TestNode.withSampleData(folder));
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
        return "{" + seatAndTime() + "," + more + "}";
    }

    private String seatAndTime() {
        Instant start = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
        return "'seat_id':%d,'start_time':'%s','end_time':'%s'".formatted(room, start, start.plusSeconds(3_600));
    }

    private String invite(JsonCalls host, String... guests) {
        return "POST /v1/reservations/"
                + host.ok("POST /v1/reservations", request("'guests':['" + String.join("','", guests) + "']"))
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

    /** Returns each guest's identifier, answer and name. */
    private static List<String> guests(JsonObject reservation) {
        return reservation.getAsJsonObject("party").getAsJsonArray("guests").asList().stream()
                .map(guest -> Stream.of("invited_as", "answer", "name")
                        .map(field -> guest.getAsJsonObject().get(field).getAsString())
                        .collect(Collectors.joining(" "))
                        .strip())
                .toList();
    }

    private static List<String> guests(JsonCalls host, String meeting) {
        return guests(host.ok(meeting.replace("POST", "GET"), ""));
    }

    @Test
    void personNamedByIdAndAddressLooksLikeTwoGuestsButIsInvitedAndConfirmsOnce() {
        JsonCalls host = student(node, "prober");
        JsonCalls guest = account(node, "both", "{'email':'both@example.org','name':'Bo'}");
        String meeting = invite(host, "both@example.org", "both");
        assertThat(guests(host, meeting)).containsExactly("both@example.org INVITED", "both INVITED");
        assertThat(guest.get("/v1/users/me/notices").getAsJsonArray("notices")).hasSize(1);

        guest.ok(meeting + ":answer", "{'accept':true}");
        host.ok(meeting + ":setParty", "{'guests':['both','both@example.org']}");
        guest.ok(meeting + ":answer", "{'accept':true}");
        assertThat(guests(host, meeting)).containsExactly("both INVITED", "both@example.org CONFIRMED Bo");
    }

    @Test
    void onlyHostAndStaffLearnWhichGuestsGetNoEmail() {
        JsonCalls host = student(node, "organiser");
        JsonCalls guest = student(node, "addressless");
        account(node, "reachable", "{'email':'reachable@example.org'}");
        account(node, "silent", "{'email':'silent@example.org'}")
                .ok("PATCH /v1/users/me/messageSettings", "{'choices':[{'topic':'CHANGES','mail':false}]}");
        String meeting = invite(host, "addressless", "reachable", "silent").replace("POST ", "");

        for (JsonCalls reader : List.of(host, staff)) {
            JsonObject party = reader.get(meeting).getAsJsonObject("party");
            assertThat(party.getAsJsonArray("guests"))
                    .extracting(each -> each.getAsJsonObject().get("no_email").getAsBoolean())
                    .containsExactly(true, false, true);
            assertThat(party.toString()).doesNotContain("@");
        }
        assertThat(guest.get("/v1/users/me/invitations").toString())
                .contains("addressless")
                .doesNotContain("\"no_email\":true");
    }

    @Test
    void answerDoesNotCarryOverToAnotherIdentifier() {
        JsonCalls host = student(node, "swapper");
        JsonCalls guest = account(node, "swapped", "{'email':'swapped@example.org'}");
        String meeting = invite(host, "swapped@example.org");
        guest.ok(meeting + ":answer", "{'accept':true}");
        assertThat(guests(host.ok(meeting + ":setParty", "{'guests':['swapped']}")))
                .containsExactly("swapped INVITED");

        guest.ok(meeting + ":answer", "{'accept':false}");
        assertThat(guests(host.ok(meeting + ":setParty", "{'guests':['swapped@example.org']}")))
                .containsExactly("swapped@example.org INVITED", "swapped DECLINED");
        assertThat(guest.get("/v1/users/me/notices").getAsJsonArray("notices"))
                .as("the guest is asked again after the first change, but not after declining")
                .filteredOn(notice ->
                        notice.getAsJsonObject().get("kind").getAsString().equals("INVITED"))
                .hasSize(2);
    }

    @Test
    void hostDoesNotSeeANewAddressOrIdButCanKeepTheGuest() {
        JsonCalls host = student(node, "follower");
        JsonCalls mover = account(node, "mover", "{'email':'old@example.org','name':'Mo'}");
        account(node, "old-id", "{'email':'first@example.org'}");
        String meeting = invite(host, "old@example.org", "old-id");
        mover.ok(meeting + ":answer", "{'accept':true}");
        staff.ok("PATCH /v1/users/student:mover", "{'email':'new@example.org'}");
        staff.ok("PATCH /v1/users/student:old-id", "{'email':'second@example.org'}");
        assertThat(guests(host, meeting)).containsExactly("#1 CONFIRMED Mo", "old-id INVITED");

        staff.ok("PATCH /v1/users/student:old-id", "{'student_id':'new-id'}");
        assertThat(host.get("/v1/users/me/personalData").toString()).doesNotContain("new@", "new-id");
        assertThat(guests(host.ok(meeting + ":setParty", "{'guests':['#1','new-id']}")))
                .containsExactly("#1 CONFIRMED Mo", "new-id INVITED");
        assertThat(host.outcome(meeting + ":setParty", "{'guests':['#2']}")).isEqualTo("GUEST_UNKNOWN");
    }

    @Test
    void invitingAnIdDoesNotChangeHowAPastInvitationByAddressIsListed() {
        JsonCalls host = student(node, "historian");
        account(node, "earlier", "{'email':'earlier@example.org'}");
        host.ok(invite(host, "earlier@example.org") + ":cancel", "{}");
        JsonArray before = host.get("/v1/users/me/reservations").getAsJsonArray("reservations");
        invite(host, "earlier");

        assertThat(host.get("/v1/users/me/reservations").getAsJsonArray("reservations"))
                .contains(before.get(0));
    }

    @Test
    void idsThatDifferOnlyInCaseAreTwoGuestsIfTheyAreTwoAccounts() {
        JsonCalls host = student(node, "speller");
        student(node, "single");
        for (boolean isDryRun : List.of(true, false)) {
            String body = request("'guests':['twin','TWIN','single','SINGLE'],'validate_only':" + isDryRun);
            assertThat(guests(host.ok("POST /v1/reservations", body)))
                    .containsExactly("twin INVITED", "TWIN INVITED", "single INVITED");
        }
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
        account(node, "victim", "{'email':'victim@example.org'}");
        student(node, "friend");
        for (int round = 0; round < 10; round++) {
            host.ok(invite(host, "victim") + ":cancel", "{}");
        }

        assertThat(host.send("POST /v1/reservations", request("'guests':['victim']"))
                        .body())
                .contains("INVITED_TOO_OFTEN", "victim", "possible_from_time");
        String meeting = invite(host, "friend");
        assertThat(host.outcome(meeting + ":setParty", "{'guests':['victim']}")).isEqualTo("INVITED_TOO_OFTEN");
        assertThat(host.outcome(meeting + ":setParty", "{'guests':['victim@example.org']}"))
                .as("a refusal would reveal whose address it is")
                .isEqualTo("OK");
    }

    @Test
    void previewsReportTheLimitOnInvitationsWithoutUsingItUp() {
        JsonCalls host = student(node, "planner");
        JsonCalls stranger = student(node, "stranger");
        account(node, "popular", "{'email':'popular@example.org'}");
        String series = "{'user':%s,'guests':['%s'],'weeks':2,'reservations':[{" + seatAndTime() + "}]}";
        String byId = series.formatted("'me'", "popular");
        for (int round = 0; round < 10; round++) {
            host.ok("POST /v1/reservations:preview", byId);
            host.ok(invite(host, "popular") + ":cancel", "{}");
        }

        assertThat(List.of(
                        host.outcome("POST /v1/reservations:preview", byId),
                        host.outcome("POST /v1/reservations:batchCreate", byId),
                        host.outcome("POST /v1/reservations", request("'guests':['popular'],'validate_only':true"))))
                .containsOnly("INVITED_TOO_OFTEN");
        assertThat(host.outcome("POST /v1/reservations:preview", series.formatted("'me'", "popular@example.org")))
                .as("a refusal would reveal whose address it is")
                .isEqualTo("OK");
        String asHost = series.formatted("'" + host.get("/v1/users/me").get("id") + "'", "popular");
        assertThat(stranger.outcome("POST /v1/reservations:preview", asHost)).isEqualTo("NOT_ALLOWED");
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
