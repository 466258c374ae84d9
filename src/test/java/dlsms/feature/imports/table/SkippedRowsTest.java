package dlsms.feature.imports.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.feature.imports.ImportExportClient;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.integration.sheet.ExtraCellDetector;
import dlsms.integration.sheet.SheetWriter;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports the valid rows of each kind of table, and then the corrected file of the others. */
@Tier.All
class SkippedRowsTest {

    private static final LocalDate TODAY = LocalDate.now(ZoneOffset.UTC);
    private static final String SKIP = "'skip_invalid_rows':true,'skipped_rows_format':'CSV'";
    private static final String BOOKINGS = "student_id,label,start,end,checked_in,source_id\n";

    private WebNode node;
    private JsonCalls staff;
    private ImportExportClient tables;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        staff = JsonCalls.staff(node);
        tables = new ImportExportClient(staff);
        tables.take("seats", "branch,area,label\nOak,Hall,R1\nOak,Hall,R2\nElm,Hall,E1");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void oddRowsOfAHistoryAreSkippedAndGoInOnceCorrected() {
        String history = BOOKINGS
                + IntStream.range(10, 27)
                        .mapToObj(ago -> booking("", "R1", -ago, ","))
                        .collect(Collectors.joining())
                + ",R1," + day(-8) + " 09:00," + day(-6) + " 17:00,,\n"
                + booking("", "Old Room", -5, ",")
                + booking("", "R1", -4, "11:03,")
                + booking("S2021001", "R1", -10, ",");
        assertThat(take("reservations", history, "'skip_conflicts':true")
                        .get("done")
                        .getAsBoolean())
                .isFalse();

        JsonObject report = take("reservations", history, SKIP);
        assertThat(skippedRows(report)).containsExactly(19, 20, 21, 22);
        assertThat(tables.rows("reservations")).hasSize(17);
        assertThat(file(report)).contains("source_id,import_problem", "Row 21: checked_in: '11:03' is after the end");

        // The overlapping row must not replace the one that was imported instead.
        JsonObject uncorrected = take("reservations", file(report), SKIP);
        assertThat(skippedRows(uncorrected)).hasSize(4);
        assertThat(file(uncorrected)).containsOnlyOnce("import_problem").doesNotContain("Row 21");

        String corrected = file(report)
                .replace(day(-6) + " 17:00,", day(-8) + " 17:00,")
                .replace("Old Room", "R2")
                .replace("11:03", "09:03")
                .replace("S2021001,R1", "S2021001,R2");
        assertThat(tables.take("reservations", corrected)).contains("\"added\":4", "\"done\":true");
        take("reservations", history, SKIP);
        assertThat(tables.rows("reservations")).hasSize(21);
    }

    @Test
    void shiftedRowIsSkippedUntilItIsCorrected() {
        String people = "student_id,name,group\nS1,Smith, John,ug\nS2,Roy,ug\nExported on Monday, 3, 11, 2026";
        assertThat(tables.take("users", people)).contains("\"done\":false", "the row has more cells than titles");
        JsonObject report = take("users", people, SKIP);
        assertThat(skippedRows(report)).containsExactly(2);
        assertThat(tables.take("users", file(report))).contains("\"done\":false", "the row has more cells");
        tables.take("users", file(report).replace("Smith,John", "John Smith"));
        assertThat(tables.rows("users")).anyMatch(row -> row.startsWith("S1,John Smith,ug,"));
    }

    @Test
    void shiftedRowCanBeCorrectedInASpreadsheet() {
        String people = "student_id,name,group\nS1,Smith, John,ug\nS2,Roy,ug";
        byte[] workbook = bytes(take("users", people, "'skip_invalid_rows':true"));
        assertThat(file(take("users", workbook, SKIP))).contains("move the texts under their titles");
        List<List<String>> corrected = List.of(
                List.of("student_id", "name", "group", "", "import_problem"),
                List.of("S1", "Smith, John", "ug", "", "Row 2: " + ExtraCellDetector.ERROR_MESSAGE));
        assertThat(take("users", SheetWriter.write(corrected, true), SKIP).toString())
                .contains("\"added\":1", "\"done\":true");
    }

    @Test
    void listWithAShiftedRowFindsNobodyMissing() {
        byte[] people = "name,student_id\nRoy,S2021001\nSmith, John,S2021002".getBytes(StandardCharsets.UTF_8);
        String request = "{'file':'" + Base64.getEncoder().encodeToString(people) + "'}";
        assertThat(staff.send("POST /v1/users:findMissing", request).body())
                .contains("row 3: the row has more cells than titles");
    }

    @Test
    void placeholdersForASourceIdTieNoRows() {
        String table = BOOKINGS + booking("", "R1", -5, "nan,nan") + booking("", "R9", -4, ",nan");
        assertThat(skippedRows(take("reservations", table, SKIP))).containsExactly(3);
    }

    @Test
    void doubtfulHoursAndWrongWeekdaysAreExplained() {
        String hours = "branch,weekday,opens,closes\nOak,Mon,09:00,5:00\nOak,Tue,8am,2am\nOak,Wed,08:00,24:00";
        assertThat(tables.take("openingHours", hours, "validate_only")).contains("after midnight in row 2 (");
        assertThat(tables.take("openingHours", "Location,Mon-Fri,Sat,Sun\nOak,09:00-5:00,-,-", "validate_only"))
                .contains("after midnight in row 2 (");
        for (String start : List.of("Monday 3 November 2026 09:00", "09:00 - lundi 03 novembre 2026")) {
            assertThat(tables.take("reservations", "label,start,end\nR1," + start + ",10:00"))
                    .contains("wrong weekday, because that date is a Tuesday");
        }
    }

    @Test
    void nothingIsImportedIfTheFileOfSkippedRowsWouldBeTooLarge() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("label", "start", "end", "remark"));
        rows.add(List.of("R1", day(-3) + " 09:00", "10:00", ""));
        rows.addAll(Collections.nCopies(1_200, List.of("R9", day(-3) + " 09:00", "10:00", "x".repeat(10_000))));
        JsonObject refused = take("reservations", SheetWriter.write(rows, true), SKIP);
        assertThat(refused.toString()).contains("skippedCharsMax");
        assertThat(tables.rows("reservations")).isEmpty();

        rows.subList(3, rows.size()).replaceAll(row -> row.subList(0, 3));
        JsonObject imported = take("reservations", SheetWriter.write(rows, true), SKIP);
        assertThat(file(imported).lines()).hasSize(1_201);
        assertThat(tables.rows("reservations")).hasSize(1);
    }

    @Test
    void skippedRowsCauseNoRemoval() {
        String first = booking("S2021001", "R1", 2, ",1");
        String last = booking("S2021001", "R1", 4, ",3");
        tables.take("reservations", BOOKINGS + first + booking("S2021001", "R1", 3, ",2") + last);
        List<String> before = tables.rows("reservations");
        String removing = SKIP + ",'remove_all_missing':true";

        JsonObject report =
                take("reservations", BOOKINGS + first + booking("S2021001", "R9", 3, ",2") + last, removing);
        assertThat(skippedRows(report)).containsExactly(3);
        assertThat(take("reservations", file(report).replace("R9", "R1"), removing)
                        .toString())
                .contains("\"missing\":0");
        assertThat(tables.rows("reservations")).hasSize(3).isEqualTo(before);
    }

    @Test
    void skippedCorrectionKeepsItsReservationAndRowsOfOneBookingStayTogether() {
        String both = BOOKINGS + booking("", "R1", -2, ",1") + booking("S2021001", "R2", -2, ",2");
        tables.take("reservations", both);
        List<String> before = tables.rows("reservations");
        String series = booking("", "R1", -5, ",7") + booking("", "R1", -4, "12:00,7");
        JsonObject report = take("reservations", both.replace("R2", "R1") + series, SKIP);
        assertThat(skippedRows(report)).containsExactly(3, 4, 5);
        assertThat(file(report)).contains("only together with row 5");
        assertThat(tables.rows("reservations")).isEqualTo(before);
    }

    @Test
    void datesAreReadInTheOrderThatASkippedRowShows() {
        int year = TODAY.minusMonths(4).getYear(); // of the last April, whose reservations aren't deleted yet
        String table = "label,start,end\nR1,03/04/%d 09:00,10:00\nR9,25/04/%d 09:00,10:00".formatted(year, year);
        assertThat(skippedRows(take("reservations", table, SKIP))).containsExactly(3);
        assertThat(tables.rows("reservations")).singleElement().asString().contains(year + "-04-03");
    }

    @Test
    void bookingsOutsideTheFilesPeriodAreListedAndDeletedOnlyForACompleteFile() {
        String kept = BOOKINGS + booking("S2021001", "R1", 5, ",");
        tables.take("reservations", kept + booking("S2021001", "R1", 2, ",") + booking("S2021001", "R1", 37, ","));
        assertThat(tables.take("reservations", kept, "remove_missing"))
                .contains("\"missing\":2", "\"missing_outside_period\":2", "period, kept");
        assertThat(tables.rows("reservations")).hasSize(3);
        assertThat(tables.take("reservations", kept, "remove_all_missing")).contains("period, deleted");
        assertThat(tables.rows("reservations")).hasSize(1);
    }

    @Test
    void keptBookingsOutsideThePeriodAreListedLast() {
        String ends = BOOKINGS + booking("S2021001", "R1", 4, ",") + booking("S2021001", "R1", 7, ",");
        tables.take("reservations", ends + booking("S2021001", "R1", 2, ",") + booking("S2021001", "R1", 5, ","));
        assertThat(tables.take("reservations", ends + booking("S2021001", "R1", 6, ",")))
                .containsSubsequence(day(5) + " 09:00, kept", "ADDED", "period, kept");
    }

    @Test
    void runningStayThatBeganBeforeTheFilesPeriodIsNotMissing() {
        String running = booking("S2021001", "R1", 2, ",");
        tables.take("reservations", BOOKINGS + running);
        node.testNode.clock.advance(Duration.between(
                node.testNode.gateway.now(), day(2).atTime(10, 0).toInstant(ZoneOffset.UTC)));
        tables = new ImportExportClient(JsonCalls.staff(node));
        for (String next : List.of(
                booking("S2021002", "R2", 3, ","),
                booking("S2021002", "R2", 2, ",").replace("09:00", "10:30") + booking("S2021002", "R2", 3, ","))) {
            assertThat(tables.take("reservations", BOOKINGS + next, "remove_all_missing"))
                    .contains("\"missing\":0", "\"done\":true");
        }
    }

    @Test
    void fileOfAnotherProductIsRecognisedAndMappedAgain() {
        String mapping = SKIP + ",'encoding':'windows-1252','fixed_values':{'branch':'Oak'}";
        String table = "Report\nSpace Name;From Date;From Time;To Time;Status;Notes\n" + "R1;" + day(-3)
                + ";9:00am;10:00am;Confirmed;\nR9;" + day(-3) + ";9:00am;10:00am;Confirmed;für Gäste";
        JsonObject report = take("reservations", table.getBytes(Charset.forName("windows-1252")), mapping);
        assertThat(file(take("reservations", file(report), mapping))).contains("für Gäste");
        assertThat(take("reservations", file(report).replace("R9", "R2"), mapping)
                        .toString())
                .contains("exported by LibCal", "\"added\":1", "\"done\":true");
    }

    @Test
    void textStaysTextAndIsReadBackUnchanged() {
        String cells = "007,'=1+1,'@x,''=y,\"'=\"\"007\"\"\",a;\u2060=b,2026-11-03T09:00:45,_x000A_,maybe";
        String table = "student_id,name,a,b,c,d,e,f,blocked\n"
                + cells.replace("'=1", "=1").replace("\u2060", "");
        assertThat(file(take("users", table, SKIP))).contains(cells);
        byte[] workbook = bytes(take("users", table, "'skip_invalid_rows':true"));
        assertThat(workbook).startsWith('P', 'K');
        assertThat(file(take("users", workbook, SKIP))).contains(cells);
    }

    @Test
    void peopleAreImportedWithoutDuplicatesAndWithAWarningForAnIgnoredAddress() {
        String table = "student_id,name,email\nN1,Ann,ann.uni.example\nN1,Ben,\nN2,Cem,cem@\nN3,Dan,n/a";
        JsonObject report = take("users", table, SKIP);
        assertThat(skippedRows(report)).containsExactly(3, 4);
        assertThat(report.getAsJsonArray("new_accounts")).hasSize(2);
        assertThat(report.toString())
                .contains("\"conflict_count\":1", "'ann.uni.example' is not an email address", "\"missing\":0")
                .contains("{\"name\":\"name\",\"old_value\":\"\",\"new_value\":\"Ann\"}");
        String others = Base64.getEncoder().encodeToString(bytes(report));
        assertThat(staff.send("POST /v1/users:findMissing", "{'file':'" + others + "'}")
                        .body())
                .contains("only the rows that an import has skipped");
    }

    @Test
    void everySeatThatTheRulesRefuseIsSkipped() {
        String unknown =
                IntStream.range(900, 930).mapToObj("%d,Oak,Hall,\n"::formatted).collect(Collectors.joining());
        JsonObject report = take("seats", "number,branch,area,label\n" + unknown + ",Oak,Hall,R3", SKIP);
        assertThat(skippedRows(report)).hasSize(30);
        assertThat(report.get("added").getAsInt()).isEqualTo(1);
    }

    @Test
    void refusedRowsAreNotSearchedOnceTooManyAreInvalid() {
        String invalid = IntStream.rangeClosed(0, SkippedRows.ROWS_MAX)
                .mapToObj(",Oak,Hall,X%d,maybe\n"::formatted)
                .collect(Collectors.joining());
        String unknown =
                IntStream.range(900, 930).mapToObj("%d,Oak,Hall,,\n"::formatted).collect(Collectors.joining());
        JsonObject report = take("seats", "number,branch,area,label,power\n" + invalid + unknown, SKIP);
        assertThat(report.get("problem_count").getAsInt())
                .isStrictlyBetween(SkippedRows.ROWS_MAX, SkippedRows.ROWS_MAX + 30);
    }

    @Test
    void problemsOfTheWholeFileStillPreventTheImport() {
        String export = new String(tables.export("seats", "CSV"), StandardCharsets.UTF_8);
        int next = tables.rows("seats").size() + 1;
        assertThat(take("seats", export + next + ",Oak,Hall,R3,maybe\n" + (next + 1) + ",Oak,Hall,R4", SKIP)
                        .toString())
                .contains("would get other numbers", "\"done\":false");
        assertThat(take("openingHours", "day,opens,closes,Where\nMo,8:00,9:00,Oak\nTu,8:00,9:00,Oak", SKIP)
                        .toString())
                .contains("the library or the area", "\"done\":false");
        assertThat(take("users", "student_id,blocked\nN1,no\n" + "N2,maybe\n".repeat(SkippedRows.ROWS_MAX + 1), SKIP)
                        .toString())
                .contains("skippedRowsMax", "\"done\":false");
    }

    @Test
    void weekIsSkippedAsAWholeButDatesSingly() {
        String titles = "branch,day,opens,closes\n";
        String table = titles + "Oak,Mo,8:00,18:00\nOak,Tu,8:00,late\nOak,2040-12-24,closed,\nOak,2040-13-45,closed,\n"
                + "Oak,2040-12-31,8:00,12:00\nOak,2040-12-31,14:00,late\nElm,Mo-Fr,9:00,17:00";
        assertThat(skippedRows(take("openingHours", table, SKIP))).containsExactly(2, 3, 5, 6, 7);
        assertThat(tables.rows("openingHours"))
                .filteredOn(row -> row.startsWith("Oak"))
                .singleElement()
                .asString()
                .contains("2040-12-24");
    }

    @Test
    void periodIsTiedOnlyToTheRowsOfItsWeekdays() {
        String table = "branch,date,weekday,opens,closes\nOak,2040-08-01 - 2040-08-31,Mo-Fr,8:00,late\n"
                + "Oak,2040-08-01 - 2040-08-31,Sa,8:00,12:00\nOak,2040-08-06,,6:00,7:00\n"
                + "Oak,2040-12-31,Tu,8:00,12:00\nOak,2040-12-31,,14:00,16:00"; // a Monday
        assertThat(skippedRows(take("openingHours", table, SKIP))).containsExactly(2, 4, 5, 6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Oak,Hlal", "Oka,Hall", ",Hall"})
    void hoursOfAnUnknownPlaceAreSkippedWithAllThatTheyMayBelongTo(String typo) {
        String table = "branch,area,day,opens,closes\nOak,Hall,Mo-Su,8:00,12:00\n" + typo + ",Mo,14:00,18:00\n"
                + "Oak,Hall,2040-12-31,8:00,12:00\n" + typo + ",2040-12-31,14:00,16:00\nOak,Hall,2040-12-24,closed,";
        JsonObject report = take("openingHours", table, SKIP);
        assertThat(skippedRows(report)).containsExactly(2, 3, 4, 5);
        tables.take("openingHours", file(report).replace("\"\",", ",").replace("\n" + typo, "\nOak,Hall"));
        assertThat(tables.rows("openingHours"))
                .filteredOn(row -> row.startsWith("Oak,Hall"))
                .hasSize(11);
    }

    @Test
    void hoursThatMayContinueTheRowAboveAreSkippedWithIt() {
        for (String closes : List.of("18:00", "late")) {
            String table = "branch,day,opens,closes\nOak,Mo,8:00,18:00\n,Tu,8:00," + closes;
            assertThat(skippedRows(take("openingHours", table, SKIP))).containsExactly(2, 3);
        }
    }

    @Test
    void rulesOfAPlaceAreSkippedTogether() {
        String table = "branch,rule,value\n,minutes_min,15\nOak,minutes_max,60\nOak,away_minutes,many\n"
                + "Elm,minutes_max,90";
        assertThat(skippedRows(take("bookingRules", table, SKIP))).containsExactly(3, 4);
    }

    @Test
    void ruleOfAnUnknownPlaceIsSkippedWithAllSetsThatItMayBelongTo() {
        String table = "branch,group,rule,value\nOak,,minutes_max,60\nOak,,minutes_min,15\nOka,,away_minutes,9\n"
                + "Oak,guests,minutes_max,30";
        JsonObject report = take("bookingRules", table, SKIP);
        assertThat(skippedRows(report)).containsExactly(2, 3, 4);
        tables.take("bookingRules", file(report).replace("Oka", "Oak"));
        assertThat(tables.rows("bookingRules"))
                .filteredOn(row -> row.startsWith("Oak"))
                .hasSize(4);
    }

    @Test
    void ruleWithUnknownDaysOrMergedCellsIsSkippedWithAllSetsThatItMayBelongTo() {
        String valid = "branch,weekdays,rule,value\nElm,,minutes_max,90\nOak,Saturday,minutes_max,60\n";
        assertThat(skippedRows(take("bookingRules", valid + "Oak,Xyz,away_minutes,9", SKIP)))
                .containsExactly(3, 4);
        assertThat(skippedRows(take("bookingRules", valid + ",,away_minutes,9", SKIP)))
                .containsExactly(2, 3, 4);
    }

    @Test
    void loanOfASkippedRowIsKept() {
        String titles = "branch,area,label,student_id,last_day\n";
        String loan = "Oak,Cellar,L1,S2021001," + day(30) + "\n";
        tables.take("loans", titles + loan);
        String overlapping = "Oak,Cellar,L3,S2021002," + day(9) + "\nOak,Cellar,L3,S2021003," + day(20);
        String table = titles + loan.replace("S2021001", "nobody") + "Oak,Cellar,L2,,\n" + overlapping;
        assertThat(skippedRows(take("loans", table, SKIP + ",'remove_missing':true")))
                .containsExactly(2, 4, 5);
        assertThat(tables.rows("loans")).hasSize(2).anyMatch(row -> row.contains("S2021001"));
    }

    private static String booking(String person, String label, int days, String rest) {
        return "%s,%s,%s 09:00,11:00,%s\n".formatted(person, label, day(days), rest);
    }

    private static LocalDate day(int days) {
        return TODAY.plusDays(days);
    }

    private JsonObject take(String kind, String table, String options) {
        return take(kind, table.getBytes(StandardCharsets.UTF_8), options);
    }

    private JsonObject take(String kind, byte[] file, String options) {
        return staff.ok(
                "POST /v1/" + kind + ":import",
                "{'file':'" + Base64.getEncoder().encodeToString(file) + "'," + options + "}");
    }

    private static List<Integer> skippedRows(JsonObject report) {
        assertThat(report.get("done").getAsBoolean()).as("%s", report).isTrue();
        return report.getAsJsonArray("skipped_rows").asList().stream()
                .map(each -> each.getAsJsonObject().get("row").getAsInt())
                .toList();
    }

    private static byte[] bytes(JsonObject report) {
        return Base64.getDecoder().decode(report.get("skipped_rows_file").getAsString());
    }

    private static String file(JsonObject report) {
        return new String(bytes(report), StandardCharsets.UTF_8);
    }
}
