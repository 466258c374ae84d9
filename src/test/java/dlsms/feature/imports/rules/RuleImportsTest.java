package dlsms.feature.imports.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.model.BookingRule;
import dlsms.feature.imports.ImportExportClient;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuleImportsTest {

    private static final String KIND = "bookingRules";
    private static final String TITLES = "branch,area,group,first_day,last_day,rule,value,explanation\n";
    private static final String DONE = "\"done\":true";

    private WebNode node;
    private JsonCalls staff;
    private ImportExportClient tables;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        staff = JsonCalls.staff(node);
        staff.ok("POST /v1/bookingRules:set", "{}");
        tables = new ImportExportClient(staff);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void everyRuleSurvivesAnExport() {
        String target = "Main Library,Silent Study Zone,doctoral,2027-01-18,2027-02-12,";
        List<String> rows = Stream.of(BookingRule.values())
                .map(rule -> target + rule.field() + "," + example(rule) + ",Exams")
                .toList();
        assertThat(tables.take(KIND, TITLES + String.join("\n", rows))).contains(DONE, "no account has this group");
        assertThat(tables.rows(KIND)).containsExactlyInAnyOrderElementsOf(rows);
        assertThat(tables.take(KIND, tables.export(KIND, "XLSX")).toString()).contains(DONE, "\"unchanged\":1");
    }

    private static String example(BookingRule rule) {
        return switch (rule.kind()) {
            case NUMBER -> Integer.toString(rule.max());
            case FLAG -> "no";
            case TIME_OF_DAY -> "24:00";
            case TEXT ->
                Map.of(BookingRule.PRESENCE, "code", BookingRule.SLOTS, "\"08:00-13:00, 13:00-18:00\"")
                        .getOrDefault(rule, "");
        };
    }

    @Test
    void rowsChangeOnlyTheRulesThatTheyName() {
        tables.take(
                KIND, "branch,rule,value\n,minutes_min,15\nMain Library,minutes_max,60\nmain library,away_minutes,9");
        JsonObject before = staff.get("/v1/bookingRules");
        String corrected = "Bibliothek;Regel;Wert\nMAIN LIBRARY;Minutes max;90";
        assertThat(tables.take(KIND, corrected, "validate_only"))
                .contains("minutes_max: 60 → 90", "\"missing\":1")
                .doesNotContain("away_minutes");
        assertThat(staff.get("/v1/bookingRules")).isEqualTo(before);
        tables.take(KIND, corrected);
        assertThat(tables.rows(KIND))
                .hasSize(3)
                .endsWith("Main Library,,,,,minutes_max,90,", "Main Library,,,,,away_minutes,9,");
    }

    @Test
    void rulesForWeekdaysSurviveAnExport() {
        String titles = "rule,value,Wochentage\n";
        assertThat(tables.take(KIND, titles + "minutes_max,60,\nminutes_max,90,Sa-So"))
                .contains(DONE);
        assertThat(tables.rows(KIND))
                .containsExactly("\"\",,,,,minutes_max,60,,", "\"\",,,,,minutes_max,90,,\"Saturday, Sunday\"");
        assertThat(tables.take(KIND, tables.export(KIND, "XLSX")).toString()).contains(DONE, "\"unchanged\":2");
        assertThat(tables.take(KIND, titles + "minutes_max,90,soon")).contains("must be days of the week");
        assertThat(tables.take(KIND, titles + "minutes_max,90,Sunday\naway_minutes,5,"))
                .contains("repeat this cell");
    }

    @Test
    void anyErrorPreventsTheWholeImport() {
        Map.of(
                        ",,,,,minute_max,5",
                        "not the name of a rule",
                        ",,,,,minutes_max,1.000",
                        "in digits only",
                        ",,,,,minutes_max,",
                        "from 1 to 1440",
                        ",,,,,slots,mornings",
                        "a list of periods",
                        ",,,2027-01-18,,minutes_max,5",
                        "the date is missing",
                        ",,,,,minutes_min,6",
                        "already in row 2",
                        ",,,,,minutes_max,9,Other",
                        "another explanation",
                        "Nowhere,,,,,minutes_max,5",
                        "no library with this name",
                        "Main Library,,,,,minutes_max,5\n,,,,,away_minutes,5",
                        "repeat the library")
                .forEach((rows, problem) -> assertThat(tables.take(KIND, TITLES + ",,,,,minutes_min,5,Why\n" + rows))
                        .contains(problem));
        assertThat(tables.take(KIND, "House,rule,value\nMain Library,minutes_max,5"))
                .contains("match or ignore it");
        assertThat(tables.rows(KIND)).isEmpty();
    }

    @Test
    void roomQuestionKeepsItsPunctuation() {
        assertThat(tables.take(KIND, TITLES + ",,,,,room_question,\"Course,club; or other?\","))
                .contains(DONE);
        assertThat(tables.rows(KIND).toString()).contains("Course,club; or other?");
    }

    @Test
    void mergedCellsDoNotWidenARule() {
        String exams = "Main Library,,,2031-01-18,2031-02-12,minutes_max,60\n";
        String always = "Main Library,,,,,away_minutes,5\n";
        assertThat(tables.take(KIND, TITLES + exams + always))
                .contains("repeat this cell")
                .doesNotContain(DONE);

        tables.take(KIND, TITLES + exams);
        tables.take(KIND, TITLES + always);
        assertThat(tables.take(KIND, tables.export(KIND, "CSV")).toString()).contains(DONE, "\"unchanged\":2");
    }

    @Test
    void managerImportsOnlyTheRulesOfTheirBranches() {
        var manager = new ImportExportClient(
                JsonCalls.account(node, "manager", "{'staff_of':{'role':'MANAGER','branches':['Main Library']}}"));
        assertThat(manager.take(KIND, TITLES + "Science Library,,,,,minutes_max,5"))
                .doesNotContain(DONE);
        assertThat(manager.take(KIND, TITLES + ",,,,,minutes_max,5")).doesNotContain(DONE);
        assertThat(manager.take(KIND, TITLES + "Main Library,,,,,minutes_max,5"))
                .contains(DONE);
    }
}
