package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsBrowser
@PageFixture(width = 1280, height = 1024, librarian = true)
class EncodingPageTest {

    private static final String MENU = "[name=encoding]";

    private WebNode node;
    private Browser browser;

    @AfterEach
    void onlyTheUploadsWereRefused() {
        assertThat(browser.complaints())
                .isNotEmpty()
                .allMatch(each -> each.toString().contains("400"));
    }

    @Test
    void encodingOfTheLibrarysLanguageIsPreselected(@TempDir Path folder) throws IOException {
        JsonCalls staff = JsonCalls.staff(node);
        String texts = "{'language':{'name':'Magyar','direction':'ltr','formats':'hu-HU'}}".replace('\'', '"');
        String content = Base64.getEncoder().encodeToString(texts.getBytes(StandardCharsets.UTF_8));
        staff.ok("POST /v1/texts/hu/file", "{'content':'" + content + "'}");
        staff.ok("PATCH /v1/library", "{'default_language':'hu'}");
        browser.open(node.uri("/staff#people"));
        browser.pressText("Import");
        browser.find("#table").upload(Files.write(folder.resolve("people.csv"), EncodingsTest.HUNGARIAN));
        browser.await("dialog .encoding [role=status]", "H101;Szűcs Gergő");
        browser.await("dialog .preview", "Szűcs Gergő");
        browser.picture(Librarian.PICTURES.resolve("staff-encoding.png"));
        assertThat(browser.barriers()).isEmpty();

        browser.press("dialog footer .main");
        browser.awaitNo("dialog");
        assertThat(staff.get("/v1/users/student:H102").get("name").getAsString())
                .isEqualTo("Kőrösi Enikő");
    }

    @Test
    void previewFollowsTheMenuAndTheNextFileStartsWithoutIt(@TempDir Path folder) throws IOException {
        browser.open(node.uri("/staff#people"));
        browser.pressText("Import");
        browser.find("#table").upload(Files.write(folder.resolve("people.csv"), EncodingsTest.HUNGARIAN));
        browser.set(MENU, "windows-1252");
        browser.await("dialog .preview", "Szûcs Gergõ");
        browser.set(MENU, "GB18030");
        browser.await("dialog .encoding .alert", "can’t be read in this encoding");
        browser.awaitNo("dialog .preview");
        browser.set(MENU, "windows-1250");
        browser.await("dialog .preview", "Szűcs Gergő");

        String names = (String) browser.run("""
                const { EncodingChoice } = await import('/modules/staff/common/encoding.js');
                const names = [];
                for (const { value } of document.querySelector('[name=encoding]').options) {
                  const choice = new EncodingChoice();
                  await choice.choose(value);
                  names.push(choice.requested);
                }
                return names.join();""");
        assertThat(names.split(",")).allMatch(Charset::isSupported);

        browser.find("#table").upload(Files.writeString(folder.resolve("utf-8.csv"), "id,name\nZ1,Zoë\n"));
        browser.await("dialog .preview", "Zoë");
        browser.awaitNo(MENU);
    }

    @Test
    void correctedFileKeepsTheChosenEncoding(@TempDir Path folder) throws IOException {
        browser.open(node.uri("/staff#people"));
        browser.pressText("Import");
        browser.find("#table").upload(Files.write(folder.resolve("people.csv"), EncodingsTest.HUNGARIAN));
        browser.set(MENU, "windows-1250");
        browser.await("dialog .preview", "Szűcs Gergő");

        browser.find("#table")
                .upload(Files.writeString(
                        folder.resolve("fixed.csv"), "id;name\nH104;Fűzi Benő\n", Charset.forName("windows-1250")));

        browser.await("dialog .preview", "Fűzi Benő");
    }

    @Test
    void listOfAllPeopleHasTheMenu(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("all.csv"), "id,name\nS2021001,Zoé\n", Charset.forName("windows-1252"));
        browser.open(node.uri("/staff#accounts"));
        browser.press("#compare");
        browser.find("#table").upload(file);
        browser.await("dialog .encoding [role=status]", "Zoé");
        browser.await("dialog", "people are missing");
    }

    @Test
    void calendarHasTheMenu(@TempDir Path folder) throws IOException {
        String day = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC)
                .plusDays(7)
                .format(DateTimeFormatter.BASIC_ISO_DATE);
        Path file = Files.writeString(folder.resolve("days.ics"), """
                BEGIN:VCALENDAR
                BEGIN:VEVENT
                DTSTART;VALUE=DATE:%s
                SUMMARY:Gründungstag
                CATEGORIES:Public Holiday
                END:VEVENT
                END:VCALENDAR
                """.formatted(day), Charset.forName("windows-1252"));
        browser.open(node.uri("/staff#hours"));
        browser.pressText("Holidays");
        browser.find("#ics").upload(file);
        browser.await(".holidays li", "Gründungstag");
        browser.pressText("Import");
        browser.awaitNo("dialog");
    }
}
