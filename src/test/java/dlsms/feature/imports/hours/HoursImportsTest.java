package dlsms.feature.imports.hours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dlsms.core.model.Actor;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.Choices;
import dlsms.feature.imports.Imports;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.Upload;
import dlsms.integration.sheet.Mapping;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.TestNode;
import dlsms.tier.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tier.All
class HoursImportsTest {

    private static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "operator");

    private static final String TABLE = """
            Öffnungszeiten 2027;;;;
            Bibliothek;Tag;Von;Bis;Bemerkung
            Main Library;Mo-Fr;8:00;22 Uhr;
            Main Library;Sa;10:00;18:00;
            Main Library;24.12.2027;9:00;12:00;Heiligabend
            Main Library;25.12.2027;geschlossen;;Weihnachten
            ;01.01.2028;;;Neujahr
            """;

    private TestNode one;

    @BeforeEach
    void start(@TempDir Path folder) {
        one = TestNode.withSampleData(folder);
    }

    @AfterEach
    void stop() {
        one.close();
    }

    private static Call call() {
        return new Call(STAFF, "", Duration.ofSeconds(30), Call.Freshness.LINEARIZABLE);
    }

    private ImportReport take(byte[] file, boolean previewOnly) {
        return one.imports
                .start(
                        call(),
                        Imports.Kind.OPENING_HOURS,
                        new Upload(ByteString.copyFrom(file), ""),
                        Choices.NONE.toOptions(previewOnly))
                .get();
    }

    private OpeningHours ofMainLibrary() {
        return one.useCases.openingSettings().all(call()).stream()
                .filter(each -> each.scope().branch().equals("Main Library"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void hoursAreImportedAndASecondImportChangesNothing() {
        byte[] file = TABLE.getBytes(StandardCharsets.UTF_8);
        ImportReport preview = take(file, true);
        assertThat(preview.problems()).isEmpty();
        assertThat(preview.done()).isFalse();
        assertThat(preview.changes()).hasSize(2);

        assertThat(take(file, false).done()).isTrue();
        OpeningHours set = ofMainLibrary();
        assertThat(set.hours().week()).hasSize(6);
        assertThat(set.hours().week().get(DayOfWeek.FRIDAY)).hasToString("[08:00-22:00]");
        assertThat(set.hours().special().get(LocalDate.of(2027, 12, 25)).open()).isEmpty();
        assertThat(set.hours().special().get(LocalDate.of(2027, 12, 24)).reason())
                .isEqualTo("Heiligabend");
        assertThat(take(file, false).counts()).isEqualTo(new ImportReport.Counts(0, 0, 2, 0, 0));

        for (boolean excel : List.of(true, false)) {
            byte[] exported = one.exports.openingHours(call(), excel);
            ImportReport again = take(exported, false);
            assertThat(again.problems()).isEmpty();
            assertThat(again.changes()).isEmpty();
        }
    }

    @Test
    void errorsAreReportedByRowAndNothingIsImported() {
        String faults = """
                branch,day,opens,closes
                Nowhere,Monday,8:00,9:00
                Main Library,3/4/2027,8:00,9:00
                Main Library,someday,8:00,9:00
                Main Library,Monday,early,9:00
                Main Library,Tuesday,8:00,9:00
                """;
        ImportReport report = take(faults.getBytes(StandardCharsets.UTF_8), false);
        assertThat(report.done()).isFalse();
        assertThat(report.counts().unchanged()).isZero();
        assertThat(report.problems().stream().map(ImportReport.Problem::row)).containsExactlyInAnyOrder(2, 3, 4, 5);
        assertThat(report.problems().toString())
                .contains("two different dates", "no library with this name", "'early'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Location,Sunday,Monday,Tuesday,Wednesday,Thursday,Friday,Saturday",
                "Library,Sun,Mon,Tues,Wed,Thu.,Fri,Sat",
                "Bibliothek,So,Mo,Di,Mi,Do,Fr,Sonnabend",
                "分馆,周日,周一,周二,星期三,周四,周五,周六",
                ",\"Nov 01\nSunday\",Nov 02Monday,Nov 03 Tue,Nov 04 Wed,Nov 05 Thu,Nov 06 Fri,Nov 07 Sat"
            })
    void gridSetsTheWeek(String titles) {
        String grid = titles + "\nMain Library,Noon – 10pm,\"9am - 12pm\n1pm - 5pm\",8-22 Uhr,7:30am - 2am,24 Hours,"
                + "12am - 8pm,Closed\nBring your card after 10pm";
        ImportReport report = take(grid);
        assertThat(report.problems()).isEmpty();
        assertThat(report.changes().toString())
                .contains(
                        "Main Library",
                        "Mon 09:00-12:00 13:00-17:00, Tue 08:00-22:00, Wed 07:30-02:00",
                        "Thu 00:00-24:00, Fri 00:00-20:00, Sat closed, Sun 12:00-22:00");
        var here = one.useCases.openingSettings().readEffectiveHours(call(), "Main Library", "");
        assertThat(here.calendar()
                        .openUntil(Instant.parse("2027-03-03T09:00:00Z"), Instant.parse("2027-03-09T00:00:00Z")))
                .isEqualTo("2027-03-05T20:00:00Z");
        assertThat(take(grid).changes()).isEmpty();
    }

    @Test
    void unclearGridsAreRefused() {
        Map.of(
                        "branch,Mo,Di\nMain Library,8-20,",
                        "the cell is empty",
                        "branch,Mo,Di\nMain Library,8-20,9-5",
                        "morning or afternoon",
                        "branch,Mo,Di\nMain Library,8-20,8-20\n,21-22,21-22",
                        "this cell is empty",
                        "branch,Mo,Di\nMain Library,8-20,8-20\nMain Library,9-18,9-18",
                        "row 2",
                        "Building,Mo-Fr,Weekend\nAnnex,8-20,closed",
                        "'Building' may hold",
                        "branch,Mo,Di-Fr,Sa\nMain Library,8-20,8-20,8-20",
                        "'Di-Fr' may hold",
                        "Mo-Fr,Fr\n8-20,8-18",
                        "the same weekday",
                        "Period,Mo,Di\n2027-07-01 - 2027-08-31,8-20,8-20",
                        "column 'date'",
                        "Dec 24 Thursday,Dec 25 Friday\n8-14,closed",
                        "there is no column",
                        "Mo,Di" + "\n8-20,8-20".repeat(5_001),
                        "at most 5000")
                .forEach((grid, why) ->
                        assertThat(take(grid).problems().toString()).contains(why));
    }

    private ImportReport take(String table) {
        return take(table.getBytes(StandardCharsets.UTF_8), false);
    }

    private String open(String date) {
        var here = one.useCases.openingSettings().readEffectiveHours(call(), "Main Library", "");
        return here.calendar().openSpans(LocalDate.parse(date)).toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Library,Day,Opening time,Closing time\nMain Library,Mon-Sun,8:00 AM,10:00 PM\n",
                "Library,Day,From,Till\nMain Library,Mon-Sun,8:00,22:00\n",
                "Bibliothek;Wochentag;Öffnungszeit;Schließzeit\nMain Library;Mo-So;8:00;22:00\n",
                "Bibliothek;Tag;Öffnungszeiten\nMain Library;täglich;8:00 – 22:00 Uhr\n",
                "图书馆,星期,开馆时间,闭馆时间\nMain Library,周一至周日,8:00,22:00\n",
                "图书馆,星期,开放时间\nMain Library,每天,8:00-22:00\n"
            })
    void timeColumnsAreRecognizedUnderVariousHeaders(String table) {
        assertThat(take(table).problems()).isEmpty();
        assertThat(open("2027-03-02")).isEqualTo("[08:00-22:00]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "branch,day,Auf,Zu\nMain Library,Mon-Sun,8:00,22:00\n",
                "branch,day,Auf,Zu\nMain Library,2027-03-02,8,22\n",
                "branch,day,,\nMain Library,2027-03-02,8:00,22:00\n",
                "branch,day\nMain Library,Mon-Sun\n",
                "branch,day,opens,closes\nMain Library,Mon-Sun,,\n",
                "branch,day,opens,closes,Zeitfenster\nMain Library,2027-03-02,,,8:00-22:00\n",
                "branch,date,opens,closes,Status\nMain Library,2027-03-02,,,Open\n",
                "branch,date,Closed,reason\nMain Library,2027-03-02,no,Term begins\n",
                "branch,date,reason\nMain Library,2027-03-02,Open until 14:00\n"
            })
    void tableWithoutUsableTimesIsRefusedAndClosesNoDay(String table) {
        ImportReport report = take(table);
        assertThat(report.counts().problems()).isPositive();
        assertThat(report.done()).isFalse();
        assertThat(open("2027-03-02")).isEqualTo("[00:00-24:00]");
    }

    @Test
    void columnsCanBeMappedExplicitly() {
        byte[] file = "Haus;Wann;Auf;Zu;Nr\nMain Library;Mo-So;8:00;22:00;1\n".getBytes(StandardCharsets.UTF_8);
        ImportReport asked = take(file, true);
        assertThat(asked.columns().titles().keySet()).containsExactly("Haus", "Wann", "Auf", "Zu", "Nr");
        assertThat(asked.columns().known()).contains("branch", "day", "opens", "closes");

        var said = Map.of("Haus", "branch", "Wann", "day", "Auf", "opens", "Zu", "closes", "Nr", "");
        var how = Choices.IMPORT;
        assertThat(one.imports
                        .start(
                                call(),
                                Imports.Kind.OPENING_HOURS,
                                new Upload(ByteString.copyFrom(file), "", new Mapping(said, Map.of(), List.of())),
                                how)
                        .get()
                        .done())
                .isTrue();
        assertThat(open("2027-03-02")).isEqualTo("[08:00-22:00]");

        var wrong = new Mapping(Map.of("Auf", "begins"), Map.of(), List.of());
        assertThatThrownBy(() -> one.imports
                        .start(
                                call(),
                                Imports.Kind.OPENING_HOURS,
                                new Upload(ByteString.copyFrom(file), "", wrong),
                                how)
                        .get())
                .isInstanceOf(FailureException.class);
    }

    @Test
    void datesWithOnlyAReasonAreImportedAsClosures() {
        assertThat(take("Datum;Wochentag;Feiertag\n25.12.2026;Freitag;Weihnachten\n")
                        .done())
                .isTrue();
        assertThat(open("2026-12-25")).isEqualTo("[]");
        assertThat(take("Datum;Wochentag;Feiertag\n26.12.2026;Freitag;Weihnachten\n")
                        .problems()
                        .toString())
                .contains("2026-12-26 is a Saturday");
    }

    @Test
    void dateRangeClosesAllOfItsDays() {
        assertThat(take("branch,day,opens,closes,reason\nMain Library,2026-12-24 - 2027-01-01,,,Winter break\n")
                        .done())
                .isTrue();
        assertThat(ofMainLibrary().hours().special()).hasSize(9);
        assertThat(take("branch,Start date,End date,reason\nMain Library,2027-07-01,2027-07-03,Works\n")
                        .done())
                .isTrue();
        assertThat(ofMainLibrary().hours().special()).hasSize(12);
        ImportReport later = take("branch,day,opens,closes\nMain Library,2026-12-24 and later,,\n");
        assertThat(later.problems().toString()).contains("2026-12-24 and later", "or a period");
    }

    @Test
    void narrowerDayRangeOverridesAWiderRange() {
        String table = """
                branch,day,opens,closes
                Main Library,Mon-Sun,14:00,22:00
                Main Library,Mon,08:00,12:00
                Main Library,Sun,closed,
                main library,Sat,10:00,16:00
                Main Library,2026-12-24 - 2027-01-01,closed,
                Main Library,2026-12-31,9:00,12:00
                """;
        assertThat(take(table).problems()).isEmpty();
        assertThat(open("2027-03-01")).isEqualTo("[08:00-12:00, 14:00-22:00]");
        assertThat(open("2027-03-06")).isEqualTo("[10:00-16:00]");
        assertThat(open("2027-03-07")).isEqualTo("[]");
        assertThat(open("2026-12-31")).isEqualTo("[09:00-12:00]");
        assertThat(open("2027-01-01")).isEqualTo("[]");
        assertThat(take("branch,day,opens,closes\nMain Library,Mon,8:00,12:00\nMain Library,Mon,closed,\n")
                        .problems()
                        .toString())
                .contains("row 2 has other hours");
    }

    @Test
    void previewShowsOmittedWeekdaysAsClosed() {
        String week = "branch,day,opens,closes\nMain Library,Mon,8:00,12:00\nMain Library,Tue,8:00,20:00\n";
        assertThat(take(week.getBytes(StandardCharsets.UTF_8), true).changes())
                .extracting(ImportReport.Change::details)
                .containsExactly("Mon 08:00-12:00, Tue 08:00-20:00, Wed closed, Thu closed, Fri closed, Sat closed,"
                        + " Sun closed");
        String date = "branch,day,opens,closes\nMain Library,2027-03-02,8:00,12:00\n";
        assertThat(take(date.getBytes(StandardCharsets.UTF_8), true).changes())
                .extracting(ImportReport.Change::details)
                .containsExactly("2027-03-02 08:00-12:00");
    }

    @Test
    void branchClosedAllWeekSurvivesExportAndImport() {
        assertThat(take("branch,day,opens,closes\nMain Library,Mon-Sun,closed,\n")
                        .done())
                .isTrue();
        assertThat(open("2027-03-02")).isEqualTo("[]");
        byte[] exported = one.exports.openingHours(call(), false);
        assertThat(take(exported, false).counts()).isEqualTo(new ImportReport.Counts(0, 0, 2, 0, 0));
    }

    @Test
    void unrecognizedColumnWithBranchNamesIsReported() {
        assertThat(take("Zweig,Tag,Von,Bis\nMain Library,Mo-So,8:00,22:00\n")
                        .problems()
                        .toString())
                .contains("'Main Library' is a place", "Zweig");
    }

    @Test
    void emptyBranchFromMergedCellsIsReportedAsAProblem() {
        assertThat(take("branch,day,opens,closes\nMain Library,Mon,8:00,22:00\n,Tue,8:00,22:00\n,Wed,8:00,22:00\n")
                        .problems()
                        .toString())
                .contains("row=3", "library of the row above");
        assertThat(take("branch,day,opens,closes\nMain Library,Mon-Fri,8:00,22:00\n,Mon-Fri,8:00,20:00\n")
                        .done())
                .isTrue();
    }

    /** The same list in the formats that people and spreadsheet programs produce. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Datum;Feiertag\n26.03.2027;Karfreitag\n25.12.2027;Weihnachten\n",
                "\ufeffsep=;\r\nDatum;Feiertag\r\n26.3.27;Karfreitag\r\n25.12.27;Weihnachten\r\n",
                "Feiertage 2027\n\nDatum\tFeiertag\n26-Mar-27\tKarfreitag\n\n25-Dec-27\tWeihnachten\n",
                "Date,Holiday\n3/26/2027,Good Friday\n12/25/2027,Christmas Day\n",
                "Date,Holiday\n\"Friday, March 26, 2027\",Good Friday\n\"Saturday, December 25, 2027\",Christmas Day\n",
                "日期,节日\n2027年3月26日,耶稣受难日\n２０２７年12月25日,圣诞节\n"
            })
    void holidayListIsReadInManyFormats(String table) {
        assertThat(take(table).problems()).isEmpty();
        assertThat(open("2027-03-26")).isEqualTo("[]");
        assertThat(open("2027-12-25")).isEqualTo("[]");
        assertThat(open("2027-12-26")).isEqualTo("[00:00-24:00]");
    }
}
