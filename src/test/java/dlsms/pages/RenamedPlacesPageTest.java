package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.feature.imports.ImportExportClient;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import org.junit.jupiter.api.Test;

@NeedsBrowser
@PageFixture(width = 1280, height = 820, sampleData = false)
class RenamedPlacesPageTest {

    private static WebNode node;
    private static Browser browser;

    @Test
    void placesAddedUnderFreedNamesAreNewOnes() throws Exception {
        JsonCalls staff = JsonCalls.staff(node);
        var files = new ImportExportClient(staff);
        files.take("seats", "branch,area,label\nLane,Reading Room,A1");
        staff.ok("PATCH /v1/branches/Lane/areas/Reading Room", "{\"name\":\"Great Hall\"}");
        staff.ok("PATCH /v1/branches/Lane", "{\"name\":\"Harbour\"}");
        Librarian.signIn(node, browser);
        browser.open(node.uri("/staff#seats"));
        browser.await(".area-card", "Great Hall");

        browser.pressText("Add an area");
        addSeat("Reading Room", "A1");
        browser.find(".area-card[aria-label='Reading Room']");
        browser.pressText("Add an area");
        addSeat("great hall", "A2");
        browser.pressText("Add a library");
        browser.fill("dialog [name=branch]", "Lane");
        addSeat("Attic", "A1");

        assertThat(files.rows("seats"))
                .map(row -> row.replaceFirst("(A\\d),.*", "$1"))
                .containsExactly(
                        "1,Harbour,Great Hall,A1",
                        "2,Harbour,Reading Room,A1",
                        "3,Harbour,Great Hall,A2",
                        "4,Lane,Attic,A1");
        browser.open(node.uri("/hall/codes.html?branch=harbour&area=Great%20Hall"));
        browser.await("li", "A2");
        assertThat(browser.texts("li > small:last-child")).containsExactly("Great Hall", "Great Hall");
    }

    private static void addSeat(String area, String label) {
        browser.fill("dialog [name=area]", area);
        browser.fill("dialog [name=count]", "1");
        browser.fill("dialog [name=label]", label);
        browser.pressText("Add");
        browser.awaitNo("dialog");
    }
}
