package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsBrowser
@PageFixture(width = 1280, height = 1024, librarian = true)
class MappingPageTest {

    private WebNode node;
    private Browser browser;

    @Test
    void staffMapColumnsValuesAndWordsAndSeeTheResultBeforeItIsStored(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("rooms.csv"), "Title,State\nR1,Repair\n");
        browser.open(node.uri("/staff#seats"));
        browser.pressText("Import");
        browser.find("#table").upload(file);
        browser.set("[name=column-Title]", "label");
        browser.set("[name=column-State]", "active");
        browser.set("[name=fixed-branch]", "Main Library");
        browser.set("[name=fixed-area]", "Loft");
        browser.await("dialog .hit", "neither yes nor no");
        browser.set("[name=word-active-Repair]", "no");
        browser.await("dialog .preview", "Closed: Yes");
        browser.set("[name=add-fixed]", "power");
        browser.set("[name=fixed-power]", "yes");
        browser.await("dialog .preview", "Power socket: Yes");

        browser.fill("[name=fixed-area]", "Attic");
        browser.keys(Keys.ENTER);
        browser.await("dialog .preview", "Main Library, Attic, R1");
        browser.picture(Librarian.PICTURES.resolve("staff-mapping.png"));
        assertThat(browser.barriers()).isEmpty();
        assertThat(seats(node)).doesNotContain("R1");

        browser.press("dialog footer .main");
        browser.awaitNo("dialog");
        assertThat(seats(node)).contains("Main Library,Attic,R1,yes,no,yes");
    }

    @Test
    void staffChooseTheTitleRowAndAcceptTheProposedColumns(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("patrons.csv"), """
                ID,Name,Group,Card
                User name,Who,Active,Expiration date
                broy,Ben Roy,false,2099-01-01 04:00:00.000Z
                """);
        browser.open(node.uri("/staff#people"));
        browser.pressText("Import");
        browser.find("#table").upload(file);
        browser.await("dialog .columns", "Match columns");
        browser.press("dialog .columns summary");
        browser.set("[name=title-row]", "2");
        browser.set("[name=column-Who]", "name");
        browser.await("dialog .preview", "Name: Ben Roy");
        browser.await("dialog .proposal", "Active → Status");
        browser.picture(Librarian.PICTURES.resolve("staff-title-row.png"));
        assertThat(browser.barriers()).isEmpty();

        browser.press("[name=accept-proposal]");
        browser.await("dialog .preview", "Blocked: Yes");
        browser.awaitNo("dialog .proposal");
    }

    @Test
    void listWithoutTitlesKeepsItsFirstPersonAndTheCorrectedFileKeepsItsMatches(@TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("list.csv"), "70011,Mira,no\n70012,Jonas,no\n,Lea,perhaps\n");
        browser.open(node.uri("/staff#people"));
        browser.pressText("Import");
        browser.find("#table").upload(file);
        browser.await("dialog .title-question", "70011, Mira");
        browser.picture(Librarian.PICTURES.resolve("staff-title-question.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.press("[name=is-entry]");
        browser.set("[name=column-A]", "student_id");
        browser.set("[name=column-B]", "name");
        browser.set("[name=column-C]", "blocked");
        browser.await("dialog .hit", "neither yes nor no");
        browser.await("dialog .alert", "1 row has errors");
        browser.picture(Librarian.PICTURES.resolve("staff-no-titles.png"));

        browser.find("#table")
                .upload(Files.writeString(
                        folder.resolve("fixed.csv"), "70011,Mira,no\n70012,Jonas,no\n70013,Lea,no\n"));

        browser.await("dialog .preview", "Name: Lea");
        browser.await("dialog .preview", "Name: Mira");

        browser.find("#table").upload(Files.writeString(folder.resolve("other.csv"), "Neptun,Teljes név\nN1,Anna\n"));
        browser.await("dialog .title-question", "Neptun");
    }

    @Test
    void pdfGetsItsCauseAndAListOfUsernamesTheQuestionAboutItsFirstRow(@TempDir Path folder) throws IOException {
        browser.open(node.uri("/staff#people"));
        browser.pressText("Import");
        browser.find("#table")
                .upload(Files.writeString(
                        folder.resolve("list.pdf"), "%PDF-1.4\n%âãÏÓ\n", StandardCharsets.ISO_8859_1));
        browser.await("dialog .alert", "not a text file");
        browser.awaitNo("[name=encoding]");

        browser.find("#table").upload(Files.writeString(folder.resolve("list.csv"), "mira,Blocked\njonas,Active\n"));
        browser.await("dialog .title-question", "mira, Blocked");
    }

    @Test
    void correctedFileKeepsItsMatchesAndAnotherListDoesNot(@TempDir Path folder) throws IOException {
        browser.open(node.uri("/staff#people"));
        browser.pressText("Import");
        browser.find("#table").upload(Files.writeString(folder.resolve("first.csv"), "Code,Name\n,Mira\n7,Jo\n"));
        browser.set("[name=column-Code]", "student_id");
        browser.set("[name=fixed-group]", "guests");
        browser.await("dialog .preview", "Group: guests");

        browser.find("#table").upload(Files.writeString(folder.resolve("fixed.csv"), "Code,Name\n6,Mira\n7,Jo\n"));
        browser.await("dialog .preview", "Name: Mira, Group: guests");

        browser.find("#table").upload(Files.writeString(folder.resolve("other.csv"), "ID,Surname,Card\n8,Roy,C8\n"));
        browser.await("dialog .preview", "Name: Roy, Library card");
    }

    private static String seats(WebNode node) {
        return node.send(node.byStaff("/v1/seats:export?format=CSV")).body();
    }
}
