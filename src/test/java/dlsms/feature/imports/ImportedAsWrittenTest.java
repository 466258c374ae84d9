package dlsms.feature.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.integration.sheet.dates.OpeningHoursCells;
import dlsms.service.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that an import neither drops a row nor changes a spelling without saying so. */
class ImportedAsWrittenTest {

    private static final String GRID =
            "Location,Area,Mon-Fri,Saturday,Sunday\nMain Library,,9:00-17:00,closed,closed\n";

    private WebNode node;
    private JsonCalls staff;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = new WebNode(TestNode.withSampleData(folder));
        staff = JsonCalls.staff(node);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private JsonObject take(String kind, String table, String moreFields) {
        String file = Base64.getEncoder().encodeToString(table.getBytes(UTF_8));
        return staff.ok("POST /v1/" + kind + ":import", "{'file':'" + file + "'" + moreFields + "}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                GRID + "science library,,,,",
                GRID + "Main Library,Group Study Zone,,,",
                ",Mon-Fri,Sat-Sun\nMain Library,9:00-17:00,closed\nScience Library,,",
                "Location,Mon open,Mon close,Tue open,Tue close\nMain Library,9:00,17:00,,\nScience Library,,,,"
            })
    void blankWeekOfAPlaceWithoutAnotherRowIsRefused(String table) {
        JsonObject report = take("openingHours", table, "");

        assertThat(report.get("done").getAsBoolean()).isFalse();
        assertThat(report.get("problems").toString()).contains("\"row\":3", "the whole week is empty");
    }

    @Test
    void blankWeekClosesItsPlaceIfEmptyMeansClosedWhileHeadingsAreSkipped() {
        String table = GRID + "Science Library,,,,\nEngineering Library,,,,\n"
                + "Engineering Library,Computer Lab,9:00-17:00,closed,closed\nClosed on holidays,,,,\n";
        List<String> words = List.of("monday_to_friday", "saturday", "sunday").stream()
                .map("{'column':'%s','word':'','meaning':'closed'}"::formatted)
                .toList();

        JsonObject report = take("openingHours", table, ",'words':" + words);

        assertThat(report.get("done").getAsBoolean()).as("%s", report).isTrue();
        assertThat(report.get("format").getAsString())
                .contains("row 4", "row 6")
                .doesNotContain("row 3");
        assertThat(new ImportExportClient(staff).rows("openingHours"))
                .filteredOn(row -> row.startsWith("Science Library"))
                .hasSize(7)
                .allMatch(row -> row.contains("closed"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Library,Hours\nMain Library,%s", "Library,Mon-Fri,Sat-Sun\nMain Library,%s,closed"})
    void wholeWeekInOneCellIsRefusedWithTheExpectedForm(String table) {
        JsonObject report = take("openingHours", table.formatted("\"Mon-Thu 9AM-8PM, Fri 9AM-5PM\""), "");

        assertThat(report.get("problems").toString()).contains(OpeningHoursCells.EXPECTED_FORM);
    }

    @Test
    void skippedRowThatNamesSomethingKnownIsAWarning() {
        staff.ok("POST /v1/branches/Source%20Library/seats", "{'area':'Hall','label':'2'}");
        JsonCalls.student(node, "AB 17");

        JsonObject seats = take("seats", "branch,area,label\nOak,Hall,1\nSource Library,,\nTotal,,2\n", "");
        JsonObject people = take("users", "student_id,name\nS9,Ada\nAB 17,\nEnd of list,\n", "");

        for (JsonObject report : List.of(seats, people)) {
            assertThat(report.get("done").getAsBoolean()).as("%s", report).isTrue();
            assertThat(report.get("added").getAsInt()).isEqualTo(1);
            assertThat(report.getAsJsonArray("conflicts").asList())
                    .singleElement()
                    .asString()
                    .contains("\"row\":3", "is skipped, although");
        }
    }

    @Test
    void notesAndNewAreasKeepTheirSignsAndANightlyImportFindsThem() {
        String table = "branch,area,label,note\nOak,2ª planta,1,12 m²\nOak,3ª planta,1,\n";
        take("seats", table, "");
        int seat = staff.ok("POST /v1/branches/Oak/seats", "{'area':'4ª planta'}")
                .get("id")
                .getAsInt();
        staff.ok("PATCH /v1/seats/" + seat, "{'area':'5ª planta','note':'½ desk'}");
        staff.ok("POST /v1/branches/Oak/seats", "{'area':'6a planta'}");
        staff.ok("POST /v1/branches/Oak/seats", "{'area':'6ª planta'}");
        staff.ok("POST /v1/branches/Oak/seats", "{'area':'4a planta'}");

        assertThat(staff.get("/v1/branches/Oak/areas").getAsJsonArray("areas").asList())
                .map(area -> area.getAsJsonObject().get("id").getAsString() + "="
                        + area.getAsJsonObject().get("name").getAsString())
                .containsExactly(
                        "2a planta=2ª planta",
                        "3a planta=3ª planta",
                        "4a planta=4ª planta",
                        "5a planta=5ª planta",
                        "6a planta=6a planta");
        assertThat(staff.get("/v1/branches/Oak/seats").toString()).contains("12 m²", "½ desk");
        assertThat(take("seats", table, "").get("unchanged").getAsInt()).isEqualTo(2);
    }
}
