package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Firefox;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Runs the main workflows of staff, students and the hall in Firefox, starting with an empty library. */
@EnabledIf(value = "dlsms.browser.Firefox#isThere", disabledReason = "needs Firefox")
@Tier.Release
class FirefoxTest {

    private WebNode node;
    private Firefox firefox;

    @Test
    void staffSetUpALibraryAndStudentsUseIt(@TempDir Path folder) throws Exception {
        try (var empty = WebNode.empty(folder.resolve("node"));
                var browser = new Firefox(folder.resolve("profile"))) {
            node = empty;
            firefox = browser;
            node.servePagesUnchanged();
            String account = "{'student_id':'%s','name':'%s','password':'password123'}";
            JsonCalls.staff(node).ok("POST /v1/users", account.formatted("L1", "Lena"));
            JsonCalls.staff(node).ok("POST /v1/users:register", account.formatted("S1", "Ada"));
            JsonCalls.staff(node).ok("POST /v1/users:register", account.formatted("S2", "Ben"));
            staffAddSeatsAndARule();
            studentReservesAndChecksIn();
            studentInvitesAGuestToARoom();
            guestConfirms();
            staffSeeTheStudentAndOpenEveryPage();
            hallScreenShowsThePlan();
        }
    }

    private void staffAddSeatsAndARule() {
        signIn("/staff", "L1", 1_280);
        firefox.press("[data-step=seats] a");
        firefox.fill("dialog [name=branch]", "Lane");
        firefox.fill("dialog [name=area]", "Atrium");
        confirmDialog();
        firefox.await(".seat-chip", "A10");
        firefox.pressText("Add group rooms");
        confirmDialog();
        firefox.await(".seat-chip", "G1");
        firefox.press("nav a[href='#rules']");
        firefox.pressText("+ Hours per day");
        firefox.fill("[name=day_minutes_max]", "6");
        firefox.await(".student-text", "6 h");
        firefox.pressText("Save");
        firefox.await(".effect", "No unsaved changes");
        check("rules");
        signOut();
    }

    private void studentReservesAndChecksIn() {
        signIn("/", "S1", 390);
        firefox.press(".seat.free");
        firefox.press(".sheet button.main");
        firefox.await(".mine", "Check in by");
        check("reserved");
        firefox.pressText("Check in");
        firefox.awaitNo(".mine.urgent");
    }

    private void studentInvitesAGuestToARoom() {
        JsonCalls otherGuest = JsonCalls.student(node, "S3");
        firefox.press(".to-rooms");
        firefox.press(".when");
        firefox.press(".asks .later");
        firefox.press(".next-month");
        firefox.press(".month button:nth-of-type(4):enabled");
        firefox.find(".month button:nth-of-type(4)[aria-pressed=true]");
        assertThat(firefox.ask("return document.querySelector('[name=end]').lastElementChild.text"))
                .isEqualTo("14:00");
        check("picker");
        firefox.press(".finish");
        firefox.press(".group-room");
        firefox.fill(".sheet [name=guests]", "S2, S3");
        assertThat(firefox.ask("return document.querySelector('[name=people]').value"))
                .isEqualTo("3");
        check("room");
        firefox.press(".sheet button.main");
        firefox.awaitNo(".sheet");
        firefox.press(".to-mine");
        firefox.await(".entry", "Room G1");
        firefox.press(".entry");
        firefox.await(".lifted h2", "Room G1");
        otherGuest.ok("POST /v1/reservations/2:answer", "{'accept':true}");
        firefox.await(".party", "S3: confirmed");
        check("mine");
        firefox.press(".lifted .dismiss");
        firefox.press(".to-me");
        signOut();
    }

    private void guestConfirms() {
        signIn("/", "S2", 390);
        firefox.await(".badge", "1");
        firefox.press(".to-mine");
        firefox.await(".invitation", "Ada");
        firefox.press(".invitation .main");
        firefox.awaitNo(".badge");
        check("guest");
        firefox.press(".to-me");
        signOut();
    }

    private void staffSeeTheStudentAndOpenEveryPage() {
        signIn("/staff", "L1", 1_280);
        firefox.find(".live-plan .seat");
        firefox.press(".views .chip[value=timeline]");
        firefox.find(".block.in");
        firefox.find(".to-steps.open");
        firefox.fill("#find", "Ben");
        firefox.press(".finder li");
        firefox.await("dialog .seats-of", "Guest of Ada");
        firefox.press("dialog header button");
        for (String page : Librarian.PAGES) {
            firefox.open(node.uri("/staff#" + page));
            firefox.find("[aria-current][href='#" + page + "']");
            check("staff-" + page);
        }
    }

    private void hallScreenShowsThePlan() {
        firefox.open(node.uri("/hall?branch=Lane&area=Atrium"));
        firefox.press("button.main");
        firefox.find(".floor .seat.taken");
        check("hall");
    }

    private void signIn(String path, String id, int width) {
        firefox.resize(width, 844);
        firefox.open(node.uri(path));
        firefox.fill("[name=student_id]", id);
        firefox.fill("[name=password]", "password123");
        firefox.press("button.main");
        firefox.find("nav");
    }

    private void signOut() {
        firefox.pressText("Sign out");
        firefox.find(".sign-in");
    }

    private void confirmDialog() {
        firefox.press("dialog button.main");
        firefox.awaitNo("dialog");
    }

    private void check(String screen) {
        firefox.picture(Path.of("target/pictures/firefox", screen + ".png"));
        assertThat(firefox.errors()).as(screen).isEmpty();
        assertThat(firefox.ask("return document.documentElement.scrollWidth > innerWidth"))
                .as("%s is wider than the window", screen)
                .isEqualTo(false);
    }
}
