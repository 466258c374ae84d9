package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.feature.imports.table.ImportReport;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves a library into an empty installation on the page "Import and export". */
@NeedsBrowser
@PageFixture(width = 1280, height = 1024, sampleData = false, librarian = true)
class TransferPageTest {

    private static final LocalDate TODAY = LocalDate.now(ZoneOffset.UTC);

    @TempDir
    private Path folder;

    private WebNode node;
    private Browser browser;

    @BeforeEach
    void start() throws IOException {
        browser.press("#content a[href='#import']");
    }

    @Test
    void pageLeadsThroughTheImportsAndLetsStaffDecideConflicts() throws IOException {
        browser.await("[data-kind=reservations]", "Add seats first");
        choose(".next", "branch,area,label\nOak,Hall,A1\nOak,Hall,A2\n");
        confirm("seats", "2 new");
        choose(".next", "branch,day,opens,closes\nOak,Mo-Su,08:00,20:00\n");
        confirm("openingHours", "table.csv");
        choose(".next", "student_id,name,email\nS1,Ada Lind,ada@uni.example\n");
        browser.press("dialog footer .main");
        browser.await(".codes", "Ada Lind");
        browser.pressText("Done");
        browser.await(".transfer .next", "Reservations");
        look("staff-transfer.png");

        String kept = "email,label,date,start,end,status\n" + booking("left", -3, "09:00,10:00,confirmed")
                + booking("ada", 5, "09:00,10:00,confirmed");
        choose(
                ".next",
                kept
                        + booking("ada", 2, "09:00,10:00,Tentative")
                        + booking("ada", 3, "19:00,22:00,confirmed")
                        + booking("left", 4, "09:00,10:00,confirmed"));
        browser.set("[name=word-status-Tentative]", "confirmed");
        browser.await("dialog", "4 new");
        assertThat(browser.text()).contains("2 conflicts", "will be imported", "1 past reservation", "no account has");
        browser.press("[name=skip_conflicts]");
        browser.await("dialog", "3 new");
        look("staff-transfer-conflicts.png");
        confirm("reservations", "3 new");
        assertThat(reservationsOfAda()).isEqualTo(2);

        choose("[data-kind=reservations]", kept);
        browser.await("[data-list=missing]", "kept");
        browser.awaitNo("dialog footer .main");
        browser.press("[name=remove_missing]");
        browser.await("[data-list=missing]", "deleted");
        look("staff-transfer-missing.png");
        confirm("reservations", "2 unchanged");
        assertThat(reservationsOfAda()).isEqualTo(1);

        assertThat((List<?>) browser.ask("return [...document.querySelectorAll('.transfer a')].map((a) => a.pathname)"))
                .hasSize(5)
                .allSatisfy(path -> assertThat(
                                node.send(node.byStaff(path.toString())).body())
                        .startsWith("PK"));
        exportsReservationsFromToday();
    }

    private void exportsReservationsFromToday() {
        browser.tell("Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", folder.toString()));
        String today = TODAY.toString();
        browser.press("[data-kind=reservations] button + button");
        browser.set("[name=first_day]", today);
        browser.set("[name=last_day]", "2020-01-01");
        browser.press("dialog footer .main");
        browser.await("dialog .alert", "Please check");
        look("staff-transfer-export.png");
        browser.set("[name=last_day]", "");
        browser.press("dialog footer .main");
        browser.awaitNo("dialog");
        Path saved = folder.resolve("reservations-" + today + ".xlsx");
        await().until(() -> saved.toFile().length() > 0);

        browser.press("[data-kind=reservations] button");
        browser.find("#table").upload(saved);
        browser.await("dialog", "1 unchanged");
    }

    @Test
    @Tier.Release
    void newHolderOfALockerReplacesTheLoanFromTheRehearsal() throws IOException {
        choose(".next", "branch,area,label\nOak,Hall,A1\n");
        confirm("seats", "1 new");
        choose("[data-kind=users]", "student_id,name\nS1,Ada Lind\nS2,Ben Okafor\n");
        browser.press("dialog footer .main");
        browser.pressText("Done");
        String table = "branch,area,label,last_day,student_id\nOak,Basement,L1," + TODAY.plusDays(30);
        choose("[data-kind=loans]", table + ",S1\n");
        confirm("loans", "1 new");

        String moreThanAreListed = IntStream.range(0, ImportReport.LISTED_MAX)
                .mapToObj("Oak,Basement,M%d,,\n"::formatted)
                .collect(Collectors.joining());
        choose("[data-kind=loans]", table + ",S2\n" + moreThanAreListed);
        browser.await("[data-list=missing]", "S1");
        browser.awaitNo("dialog footer .main");
        look("staff-transfer-loans.png");
        browser.press("[name=remove_missing]");
        confirm("loans", "new");
        assertThat(node.send(node.byStaff("/v1/loans:export?format=CSV")).body())
                .contains(",S2,")
                .doesNotContain(",S1,");
    }

    private static String booking(String person, int day, String rest) {
        return "%s@uni.example,A1,%s,%s\n".formatted(person, TODAY.plusDays(day), rest);
    }

    private void choose(String step, String table) throws IOException {
        browser.press(".transfer " + step + " button");
        browser.find("#table").upload(Files.writeString(folder.resolve("table.csv"), table));
    }

    private void confirm(String kind, String result) {
        browser.press("dialog footer .main");
        browser.awaitNo("dialog");
        browser.await(".done[data-kind=" + kind + "]", result);
    }

    private void look(String picture) {
        browser.picture(Librarian.PICTURES.resolve(picture));
        assertThat(browser.barriers()).isEmpty();
    }

    private int reservationsOfAda() {
        return WebNode.json(node.send(node.byStaff("/v1/users/student:S1/reservations")))
                .getAsJsonArray("reservations")
                .size();
    }
}
