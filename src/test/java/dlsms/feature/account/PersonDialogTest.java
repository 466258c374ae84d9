package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.core.model.value.Role;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Staff find people, read why they can't reserve, and change their groups, roles and blocks in a browser. */
@NeedsBrowser
@PageFixture(width = 1366, height = 768, librarian = true)
class PersonDialogTest {

    private WebNode node;
    private Browser browser;
    private JsonCalls staff;

    @BeforeEach
    void start() {
        staff = JsonCalls.staff(node);
    }

    @Test
    void blockHasAReasonAndAnEndAndCancelsReservations() {
        reserveForAlice(Duration.ofDays(1));
        openAlice();
        browser.find("dialog .seats-of");
        browser.pressText("Edit");
        browser.fill("dialog [name=group]", "Doctoral; \"law; evening\"");
        browser.press("dialog [name=blocked]");
        browser.set(
                "dialog [name=block_end]",
                LocalDate.now(ZoneOffset.UTC).plusDays(9).toString());
        browser.fill("dialog [name=reason]", "Booked with a script");
        assertThat(browser.ask("return document.querySelector('dialog form').checkValidity()"))
                .isEqualTo(false);
        browser.press("dialog [name=reservations][value=cancel]");
        checkLayout("block");
        browser.pressText("Save");
        browser.awaitNo("dialog");

        JsonObject alice = staff.get("/v1/users/1");
        assertThat(alice.get("groups").toString()).isEqualTo("[\"doctoral\",\"law; evening\"]");
        assertThat(staff.get("/v1/reservations/1").get("status").getAsString()).isEqualTo("CANCELLED");
        browser.await("table", "law; evening");
        openAlice();
        browser.await("dialog .block-notice", "Reason: Booked with a script");
        browser.await("dialog .block-notice", "The block ends on");
        checkLayout("blocked");

        browser.pressText("Edit");
        browser.fill("dialog [name=block_reason]", "Shared her card");
        checkLayout("block-reason");
        browser.pressText("Save");
        browser.awaitNo("dialog");
        JsonObject corrected = staff.get("/v1/users/1");
        assertThat(corrected.get("block_reason").getAsString()).isEqualTo("Shared her card");
        assertThat(corrected.get("blocked_until_time")).isEqualTo(alice.get("blocked_until_time"));

        node.testNode.clock.advance(Duration.ofDays(10));
        Awaitility.await()
                .until(() ->
                        !JsonCalls.staff(node).get("/v1/users/1").get("blocked").getAsBoolean());
    }

    @Test
    void deskAndStudentSeeTheImportedDates() {
        int year =
                LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).getYear();
        importAlicesDates((year + 2) + "-12-31", (year + 1) + "-06-15");

        openAlice();
        browser.await("dialog .block-notice", "The block ends on");
        assertThat(browser.texts("dialog .block-notice").getFirst()).contains("15", "Jun", "" + (year + 1));
        assertThat(browser.texts("dialog .expiry").getFirst()).contains("31", "Dec", "" + (year + 2));
        browser.pressText("Edit");
        browser.find("dialog [name=blocked]");
        browser.awaitNo("dialog [name=block_reason], dialog [name=block_end]");

        node.setSessionCookie(browser, 1, Role.STUDENT);
        browser.open(node.uri("/#me"));
        browser.await(".me .alert", "You can reserve seats again from");
        browser.await(".me .expiry", "" + (year + 2));

        importAlicesDates((year - 1) + "-01-31", (year + 1) + "-06-15");
        browser.open(node.uri("/?again#me"));
        browser.await(".me .alert", "Your library account has expired.");
    }

    @Test
    void staffBanSomebodyWhomAnImportHasBlocked() {
        reserveForAlice(Duration.ofDays(1));
        importAlicesDates("2001-01-31", "");
        openAlice();
        browser.find("dialog .seats-of");
        browser.pressText("Edit");
        browser.press("dialog [name=block_by_staff]");
        browser.set(
                "dialog [name=block_end]",
                LocalDate.now(ZoneOffset.UTC).plusDays(9).toString());
        browser.press("dialog [name=reservations][value=cancel]");
        browser.fill("dialog [name=reason]", "Noise");
        checkLayout("block-by-staff");
        browser.pressText("Save");
        browser.awaitNo("dialog");

        openAlice();
        browser.await("dialog .block-notice", "Staff have blocked it too");
        checkLayout("blocked-twice");
        assertThat(staff.get("/v1/users/1/notices").getAsJsonArray("notices"))
                .map(JsonElement::toString)
                .anyMatch(notice -> notice.contains("BLOCKED") && notice.contains("Noise"));

        importAlicesDates("", "");

        JsonObject alice = staff.get("/v1/users/1");
        assertThat(alice.get("blocked").getAsBoolean()).isTrue();
        assertThat(alice.get("block_reason").getAsString()).isEqualTo("Noise");
        assertThat(staff.get("/v1/reservations/1").get("status").getAsString()).isEqualTo("CANCELLED");
    }

    private void importAlicesDates(String validUntil, String blockedUntil) {
        String table = "student_id,valid_until,blocked_until\n%s,%s,%s\n"
                .formatted(staff.get("/v1/users/1").get("student_id").getAsString(), validUntil, blockedUntil);
        String file = Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
        staff.ok("POST /v1/users:import", "{'file':'" + file + "'}");
    }

    @Test
    void assistantFindsASuspendedStudentByNameAndSeesWhatSheMissed() {
        staff.ok("POST /v1/bookingRules:set", "{'no_shows_max':1,'check_in_late_minutes':1}");
        reserveForAlice(Duration.ZERO);
        for (int day = 1; day <= 6; day++) {
            reserveForAlice(Duration.ofDays(day));
        }
        node.testNode.clock.advance(Duration.ofMinutes(2));
        Awaitility.await().until(() -> staff.get("/v1/users/1").has("paused_until_time"));
        JsonCalls desk = JsonCalls.account(node, "D1", "{'staff_of':{'role':'DESK','branches':['Main Library']}}");
        node.setSessionCookie(browser, desk.id(), Role.STUDENT);
        browser.open(node.uri("/staff"));

        browser.fill("#find", "alice");
        browser.press("[role=option]");

        browser.await("dialog .suspension", "Missed reservations:");
        assertThat(browser.texts("dialog .suspension").getFirst())
                .containsPattern("Missed reservations: \\w{3}.*\\d:\\d\\d");
        assertThat(staff.get("/v1/users/1").getAsJsonArray("paused_for_times")).hasSize(1);
        browser.find("dialog .seats-of");
        checkLayout("suspended");
    }

    @Test
    void deskAssistantWithoutALibraryIsRefused() {
        browser.open(node.uri("/staff#people"));
        browser.pressText("Add a person");
        browser.fill("dialog [name=name]", "Dana Reeve");
        browser.fill("dialog [name=student_id]", "D1");
        browser.set("dialog [name=role]", "DESK");
        browser.press("dialog [name^=branch-]:checked");
        browser.pressText("Add");

        browser.await("dialog .alert", "needs at least one library");
        assertThat(staff.outcome("GET /v1/users/student:D1", "")).isEqualTo("ACCOUNT_UNKNOWN");
        checkLayout("no-library");

        browser.press("dialog [name=branch-0]");
        browser.pressText("Add");
        browser.awaitNo("dialog");
        assertThat(staff.get("/v1/users/student:D1").get("effective_role").getAsString())
                .isEqualTo("DESK");
    }

    private void openAlice() {
        browser.open(node.uri("/staff#people"));
        browser.pressText("Alice Johnson");
    }

    private void reserveForAlice(Duration fromNow) {
        Instant start = node.testNode.clock.now().plus(fromNow);
        staff.ok(
                "POST /v1/reservations",
                "{'seat_id':1,'user':'1','start_time':'%s','end_time':'%s'}"
                        .formatted(start, start.plusSeconds(3_600)));
    }

    private void checkLayout(String picture) {
        browser.picture(Librarian.PICTURES.resolve("staff-person-" + picture + ".png"));
        assertThat(browser.barriers()).isEmpty();
    }
}
