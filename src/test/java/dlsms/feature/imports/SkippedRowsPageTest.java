package dlsms.feature.imports;

import static dlsms.feature.imports.reservations.ReservationImportFixture.STAFF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.feature.imports.reservations.ReservationExport;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import dlsms.integration.sheet.SheetWriter;
import dlsms.pages.Librarian;
import dlsms.service.Call;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports a history with odd rows on the staff page, and then the corrected file of skipped rows. */
@NeedsBrowser
@PageFixture(width = 1280, height = 1024, sampleData = false, librarian = true)
class SkippedRowsPageTest {

    private static final LocalDate TODAY = LocalDate.now(ZoneOffset.UTC);
    private static final int SEATS = 100;
    private static final int BOOKINGS_A_DAY = 5;
    private static final int ODD_EVERY = 50;
    private static final String NOTE = "=HYPERLINK(1)";
    private static final List<String> TITLES =
            List.of("Booking ID", "student_id", "Where", "start", "end", "checked_in", "Note");

    @TempDir
    private Path folder;

    private WebNode node;
    private Browser browser;

    @Test
    void historyWithOddRowsGoesInWithoutEditing() throws IOException {
        importHistory(200);
    }

    @Test
    @Tier.Release
    void largeHistoryWithOddRowsGoesInWithoutEditing() throws IOException {
        importHistory(150_000);
    }

    private void importHistory(int rows) throws IOException {
        JsonCalls.staff(node).ok("POST /v1/openingHours:set", "{'time_zone':'UTC'}");
        var tables = new ImportExportClient(JsonCalls.staff(node));
        tables.take(
                "seats",
                "branch,area,label\n"
                        + IntStream.range(0, SEATS)
                                .mapToObj("Oak,Hall,R%d\n"::formatted)
                                .collect(Collectors.joining()));
        browser.run("location.hash = '#import'; location.reload()");
        browser.tell("Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", folder.toString()));
        importPerson();
        int odd = rows / ODD_EVERY;
        String history = String.join(",", TITLES) + "\n"
                + IntStream.range(0, rows)
                        .mapToObj(at -> String.join(",", row(at, at % ODD_EVERY == ODD_EVERY - 1)) + "\n")
                        .collect(Collectors.joining());

        choose("reservations", Files.writeString(folder.resolve("history.csv"), history));
        awaitText("the file needs the column");
        browser.set("[name=column-Where]", "label");
        awaitText("rows have errors");
        browser.awaitNo("dialog footer .main");
        browser.press("[name=skip_invalid_rows]");
        awaitText("Download skipped rows");
        browser.picture(Librarian.PICTURES.resolve("staff-transfer-skipped.png"));
        assertThat(browser.barriers()).isEmpty();
        confirm("history.csv");
        assertThat(exportedReservations()).hasSize(rows - odd);

        Path skipped = folder.resolve("history-skipped.xlsx");
        await().until(() -> skipped.toFile().length() > 0);
        choose("reservations", Files.write(folder.resolve("corrected.xlsx"), corrected(skipped, odd)));
        awaitText("0 changed"); // with the mapping of the history
        browser.find("dialog footer .main");
        confirm("corrected.xlsx");
        assertThat(exportedReservations()).hasSize(rows).doesNotHaveDuplicates();
    }

    /** Exports without HTTP, which allows only a minute: a busy machine can need longer for the large history. */
    private List<String> exportedReservations() {
        var call = new Call(STAFF, "", Duration.ofMinutes(1), Call.Freshness.LINEARIZABLE);
        byte[] file = node.testNode.exports.reservations(call, ReservationExport.Days.of("", ""), false);
        return new String(file, StandardCharsets.UTF_8).lines().skip(1).toList();
    }

    private void importPerson() throws IOException {
        choose("users", Files.writeString(folder.resolve("people.csv"), "student_id,name,email\nS1,Ada,ada.example"));
        browser.await("[data-list=changes]", "Name: Ada");
        assertThat(browser.text())
                .contains("1 warning", "'ada.example' is not an email address")
                .doesNotContain("student_id:", "blocked");
        browser.picture(Librarian.PICTURES.resolve("staff-transfer-warning.png"));
        browser.press("dialog footer .main");
        browser.pressText("Done");
    }

    /** An odd row lasts three days, names a deleted room, has a check-in after its end, or overlaps the row before. */
    private static List<String> row(int at, boolean isOdd) {
        LocalDate day = TODAY.minusDays(5 + at / (SEATS * BOOKINGS_A_DAY));
        int hour = 10 + 2 * (at % BOOKINGS_A_DAY);
        int fault = isOdd ? at / ODD_EVERY % 4 : -1;
        return List.of(
                "b" + at,
                at % 3 == 0 ? "S1" : "",
                fault == 1 ? "Old Room" : "R" + at / BOOKINGS_A_DAY % SEATS,
                day + " " + (fault == 3 ? hour - 2 : hour) + ":30",
                day.plusDays(fault == 0 ? 3 : 0) + " " + (hour + 2) + ":00",
                fault == 2 ? "23:00" : "",
                NOTE);
    }

    private static byte[] corrected(Path skipped, int odd) throws IOException {
        var id = Column.of("Booking ID");
        var table =
                (SheetFile.Table) new SheetReader(List.of(id), id).read(Files.readAllBytes(skipped), Optional.empty());
        assertThat(table.lines())
                .hasSize(odd)
                .allMatch(line -> line.unknownCells().get("Note").equals(NOTE));
        List<List<String>> rows =
                new ArrayList<>(List.of(List.copyOf(table.titles().keySet())));
        table.lines()
                .forEach(line -> rows.add(row(Integer.parseInt(line.cell(id).substring(1)), false)));
        return SheetWriter.write(rows, true);
    }

    private void choose(String kind, Path file) {
        browser.press(".transfer [data-kind=" + kind + "] button");
        browser.find("#table").upload(file);
    }

    private void confirm(String name) {
        browser.press("dialog footer .main");
        awaitText(name + " ·");
        browser.awaitNo("dialog");
    }

    private void awaitText(String text) {
        await().atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> browser.text().contains(text));
    }
}
