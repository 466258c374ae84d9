package dlsms.feature.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.integration.language.Translations;
import dlsms.service.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that an import asks about an unclear file, and speaks the language of the pages. */
class AskingImportsTest {

    private static final String PREVIEW = ",'validate_only':true";
    private static final String BY_LETTERS =
            ",'no_title_row':true,'columns':[{'title':'A','name':'student_id'},{'title':'B','name':'name'}]";

    private static WebNode node;
    private static JsonCalls staff;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        node = new WebNode(TestNode.withSampleData(folder));
        staff = JsonCalls.staff(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static JsonObject take(String kind, String table, String moreFields) {
        String file = Base64.getEncoder().encodeToString(table.getBytes(UTF_8));
        return staff.ok("POST /v1/" + kind + ":import", "{'file':'" + file + "'" + moreFields + "}");
    }

    private static String idIs(String title) {
        return ",'columns':[{'title':'" + title + "','name':'student_id'}]";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"70011,Mira\n70012,Jonas\n", "ab1;Mira\ncd234;Jonas\n", "m@uni.example,Mira\nj@uni.example,Jo\n"
            })
    void listWithoutTitlesIsRefusedUntilStaffSayWhatItsFirstRowIs(String list) {
        String mapping = idIs(list.split("[,;]")[0]) + PREVIEW;

        JsonObject asked = take("users", list, mapping);

        assertThat(asked.get("title_row_in_doubt").getAsBoolean()).isTrue();
        assertThat(asked.get("problems").toString()).contains("row 1", "looks like an entry");
        assertThat(take("users", list, BY_LETTERS + PREVIEW).get("added").getAsInt())
                .isEqualTo(2);
        assertThat(take("users", list, mapping + ",'title_row':1").get("added").getAsInt())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            users | mira  | mira,Mira Example,Blocked/jonas,Jonas Sample,Active/lea,Lea Test,Active
            users | mira  | mira,Blocked,Mail/jonas,Active,Post/lea,Active,Post
            users | jonas | mira,Active/jonas,Blocked/lea,Left
            users |       | id,Ida Doe/jonas,Jonas Sample
            seats |       | Library,Room,Desk,Quiet/Library,Hall,Sofa,Loud
            seats |       | Library,Room,1,Desk/Annex,Hall,2,Sofa
            """)
    void entryWithWordsThatAreAlsoTitlesIsAskedAbout(String kind, String mappedId, String lines) {
        JsonObject report = take(kind, lines.replace('/', '\n'), (mappedId == null ? "" : idIs(mappedId)) + PREVIEW);

        assertThat(report.get("title_row_in_doubt").getAsBoolean()).isTrue();
        assertThat(report.get("format").getAsString()).contains("as titles");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            users | ID/mira/jonas
            users | Username,Name,Faculty,Term,Address 1/mira,Mira,Law,3,5 Elm St
            users | ID,,Name/mira,,Mira/ID,,Name/jonas,,Jonas
            seats | Area,Seat/Hall,1
            """)
    void clearTitlesAreNotAskedAbout(String kind, String lines) {
        JsonObject report = take(kind, lines.replace('/', '\n'), PREVIEW);

        assertThat(report.get("title_row_in_doubt").getAsBoolean()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {";", "\t", "|"})
    void commasInNamesDoNotSeparateTheColumnsOfAListWithoutTitles(String separator) {
        String list = "70041;Example, Mira, Jr.\n70042;Sample, Jonas, Dr.\n70043;Test, Lea\n".replace(";", separator);

        JsonObject report = take("users", list, BY_LETTERS + PREVIEW);

        assertThat(report.get("rows").toString()).contains("student_id: 70041, name: Example, Mira, Jr.");
    }

    @Test
    void questionAboutTheFirstRowPrefersSemicolonsToAsManyCommas() {
        JsonObject report = take("users", "70041;Example, Mira\n70043;Test, Lea\n", PREVIEW);

        assertThat(report.get("title_row_choices").toString()).contains("70041, Example, Mira");
    }

    @Test
    void unknownTitlesThatResembleNoValueAreReadAndQuoted() {
        JsonObject report = take("users", "Azonosító,Név\n70021,Gergő\n", idIs("Azonosító") + PREVIEW);

        assertThat(report.get("added").getAsInt()).isEqualTo(1);
        assertThat(report.get("title_row_in_doubt").getAsBoolean()).isTrue();
        assertThat(report.get("format").getAsString()).contains("row 1 ('Azonosító, Név') as titles");
    }

    @Test
    void skippedRowsOfAListWithoutTitlesAreImportedWithTheSameMapping() {
        JsonObject report = take(
                "users",
                "70031,Mira\n70031,Jonas\n",
                BY_LETTERS + ",'skip_invalid_rows':true,'skipped_rows_format':'CSV'");
        String skipped = new String(
                Base64.getDecoder().decode(report.get("skipped_rows_file").getAsString()), UTF_8);

        JsonObject rest = take("users", skipped.replaceFirst("70031", "70032"), BY_LETTERS);

        assertThat(report.get("added").getAsInt()).isEqualTo(1);
        assertThat(rest.get("new_accounts").getAsJsonArray())
                .singleElement()
                .asString()
                .contains("70032", "Jonas");
    }

    @Test
    void idThatIsAnAddressBecomesTheEmailOfPeopleWhoHaveNone() {
        take("users", "id,name,email\nlea@uni.example,Lea,lea@home.example\nkim@uni.example,Kim,\n", "");

        take("users", "Name,Email\nMira,mira@uni.example\nLea,lea@uni.example\nKim,kim@uni.example\n", idIs("Email"));

        assertThat(List.of("mira", "lea", "kim"))
                .map(name -> staff.get("/v1/users/student:" + name + "@uni.example")
                        .get("email")
                        .getAsString())
                .containsExactly("mira@uni.example", "lea@home.example", "kim@uni.example");
    }

    @Test
    void previewNamesTheGroupsThatNobodyHasYetBeginningWithTheSmallest() {
        take("users", "id,group\nG1,Master\n", "");

        JsonObject report = take("users", "id,group\nG2,master\nG3,Guest\nG4,Guest\nG5,Master.\nG6,n/a\n", PREVIEW);

        assertThat(report.get("format").getAsString()).endsWith("groups that nobody has yet: 'Master.', 'Guest'");
    }

    @Test
    void noteKeepsItsJoiners() {
        String note = "میز\u200cها 👩\u200d💻";

        JsonObject seat = staff.ok("POST /v1/branches/Elm/seats", "{'area':'Hall','label':'1','note':'" + note + "'}");

        assertThat(seat.get("note").getAsString()).isEqualTo(note);
        assertThat(take("seats", "branch,area,label,note\nElm,Hall,1," + note, PREVIEW)
                        .get("unchanged")
                        .getAsInt())
                .isEqualTo(1);
    }

    @Test
    void rowWithTwoProblemsCountsOnceAndTheSentencesHaveNoFieldNames() {
        JsonObject report =
                take("users", "id,name,email,blocked\n,Ann,a@b@c;d@e,\nN2,Ben,,perhaps\nN3,Cem,,\n", PREVIEW);

        assertThat(report.get("problem_count").getAsInt()).isEqualTo(3);
        assertThat(report.get("problem_row_count").getAsInt()).isEqualTo(2);
        assertThat(report.getAsJsonArray("problems"))
                .map(each -> each.getAsJsonObject().get("text").getAsString())
                .startsWith(
                        "this cell is empty, but every row needs it",
                        "the text must be one address, such as ann@uni.example");
    }

    @Test
    void emptyCellsAndReversedDaysAreDescribedInPlainWords() {
        String empty = "this cell is empty, but every row needs it";
        String reversed = "the last day must not be before the first day";

        assertThat(problems(
                        "bookingRules",
                        "rule,value,first_day,last_day\n,5,2031-03-01,2031-03-05\nminutes_max,5,2031-03-05,2031-03-01"))
                .containsExactly(empty, reversed);
        assertThat(problems(
                        "loans",
                        "branch,area,label,student_id,first_day,last_day\n"
                                + "Main Library,Lockers,L1,S2021001,2031-03-05,2031-03-01"))
                .containsExactly(reversed);
        assertThat(problems("reservations", "number,student_id,start,end,status\n5,S2021001,,2023-07-13T12:00Z,"))
                .containsExactly(empty, empty);
    }

    private static List<String> problems(String kind, String table) {
        return take(kind, table, PREVIEW).getAsJsonArray("problems").asList().stream()
                .map(each -> each.getAsJsonObject().get("text").getAsString())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"users", "seats", "openingHours", "bookingRules", "loans", "reservations"})
    void labelsOfThePagesAreRecognisedAsTitles(String kind) throws IOException {
        Map<String, String> keys = Pattern.compile("(?m)^  (\\w+): '([\\w.-]+)',$")
                .matcher(Files.readString(Path.of("src/main/resources/dlsms/pages/staff/imports/mapping.js")))
                .results()
                .collect(Collectors.toMap(match -> match.group(1), match -> match.group(2)));
        List<String> columns = take(kind, "?\n", PREVIEW).getAsJsonArray("known_columns").asList().stream()
                .map(JsonElement::getAsString)
                .filter(keys::containsKey)
                .toList();
        assertThat(columns).isNotEmpty();
        for (String language : List.of("en", "de", "zh")) {
            var labels = new LinkedHashMap<String, String>();
            Translations.bundled().choose(language).sections().values().forEach(labels::putAll);
            var expected = new LinkedHashMap<String, String>();
            columns.forEach(column -> expected.put(labels.get(keys.get(column)), column));
            expected.remove("编号"); // also means an internal number, so the column's values decide

            var found = new LinkedHashMap<String, String>();
            take(kind, String.join("\t", expected.keySet()) + "\n", PREVIEW)
                    .getAsJsonArray("columns")
                    .forEach(each -> found.put(
                            each.getAsJsonObject().get("title").getAsString(),
                            each.getAsJsonObject().get("name").getAsString()));

            assertThat(found).as(language).containsAllEntriesOf(expected);
        }
    }
}
