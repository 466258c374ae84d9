package dlsms.feature.imports.reservations;

import static dlsms.service.UseCaseCalls.rejection;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.feature.imports.Choices;
import dlsms.feature.imports.Imports;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.Upload;
import dlsms.feature.reports.BranchReport;
import dlsms.feature.reports.Reports;
import dlsms.feature.reservations.BranchReservations;
import dlsms.feature.reservations.ReservationFilter;
import dlsms.feature.reservations.ReservationProtos;
import dlsms.integration.sheet.SheetWriter;
import dlsms.tier.Tier;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tier.All
class ReservationImportsTest extends ReservationImportFixture {

    @Test
    void reservationIsRecognizedInEveryFileFormatAndAddedOnce() {
        propose(STAFF, new NameRetentionCommand.KeepNames(0)); // or a sweep may delete the old row meanwhile
        String plain = """
                student_id,branch,label,start,end,status,created,checked_in
                S2021001,Main Library,A5,2023-07-13 22:00,2023-07-14 01:30,completed,2023-07-12 18:20,22:04
                """;
        assertThat(take(plain, true).counts().added()).isOne();
        assertThat(read(state -> state.lastIds().reservation())).isZero();
        assertThat(take(plain, false).done()).isTrue();

        Reservation added = one.useCases
                .reservationList()
                .newest(call(STAFF), "", 10, 0)
                .getFirst()
                .reservation();
        assertThat(added.seat()).isEqualTo(new SeatId(5));
        assertThat(added.slot())
                .isEqualTo(new Slot(Instant.parse("2023-07-13T20:00:00Z"), Instant.parse("2023-07-13T23:30:00Z")));
        assertThat(added.created()).isEqualTo("2023-07-12T16:20:00Z");
        assertThat(added.checkedIn()).contains(Instant.parse("2023-07-13T20:04:00Z"));
        List<String> others = List.of(
                plain,
                "Buchungen\nMatrikelnummer;Bibliothek;Platz;Datum;Von;Bis;Status\n"
                        + "s2021001;main library;a5;13.07.2023;22 Uhr;1:30;Genutzt\nSumme: 1",
                "学号,编号,开始时间,结束时间,状态\nS2021001,5,2023年7月13日 22:00,2023/7/14 1:30:00,已完成",
                TITLES + "S2021001,5,7/13/2023 10:00:07 PM,7/14/2023 1:30 AM,Checked out",
                TITLES + "S2021001,5.0,2023-07-13T20:00:00.000Z,2023-07-14 01:30:00+02,COMPLETED",
                TITLES + "S2021001,5,45120.9166666667,45121.0625,completed");
        assertThat(others)
                .allSatisfy(form ->
                        assertThat(take(form, false).counts()).isEqualTo(new ImportReport.Counts(0, 0, 1, 0, 0)));
        byte[] workbook = SheetWriter.write(
                plain.lines().map(line -> List.of(line.split(","))).toList(), true);
        assertThat(take(STAFF, workbook, false).counts().unchanged()).isOne();
    }

    @Test
    void errorsAreReportedByRowAndNothingIsImported() {
        take(TITLES + "S2021001,5,2023-07-13 09:00,2023-07-13 12:00,completed", false);
        ImportReport report = take("""
                student_id,label,number,start,end,status
                S2021002,,6,2023-07-13 09:00,2023-07-13 12:00,completed
                S2021003,,6,2023-07-13 11:00,2023-07-13 13:00,completed
                S2021003,,5,2023-07-13 11:00,2023-07-13 13:00,completed
                1.2E+11,A5,,2023-07-13 09:00,2023-07-13 12:00,maybe
                S2021002,B1,,2023-07-13 09:00,2023-07-13 12:00,no-show
                S2021002,,7,03/04/2023 09:00,soon,cancelled
                S2021002,,7,2023-07-13 9:00,5:00,completed
                S2021002,,7,2023-07-13 09:00,2023-07-15 09:00,completed
                S2021002,,7,2099-07-13 09:00,2099-07-13 10:00,no-show
                """, false);

        assertThat(report.problems().stream().map(each -> each.row() + " " + each.column() + ": " + each.text()))
                .containsExactly(
                        "3 : row 2 has this seat from 2023-07-13 09:00 to 2023-07-13 12:00",
                        "4 : reservation 1 has this seat from 2023-07-13 09:00 to 2023-07-13 12:00",
                        "5 student_id: '1.2E+11' was rounded by a spreadsheet: format the column as text,"
                                + " and enter the values again",
                        "5 label: 'A5' matches 2 seats: add the library and the area, or the number",
                        "5 status: 'maybe' must be confirmed, completed, no-show or cancelled",
                        "6 label: there is no seat 'B1': import the seats first",
                        "7 start: '03/04/2023 09:00' could mean two different dates: write it like 2026-12-24 08:00",
                        "7 end: 'soon' is not a time: write it like 2026-12-24 08:00",
                        "8 end: '5:00' is not after the start",
                        "9 end: '2023-07-15 09:00' is more than 24 hours after the start",
                        "10 status: 'no-show' isn't possible for a reservation that hasn't started");
        assertThat(read(state -> state.lastIds().reservation())).isOne();
        assertThat(take("student_id,start,end\n", true).problems().getFirst().text())
                .isEqualTo("the file needs the column 'label': match a column to it");
    }

    @Test
    void importCausesNoNoticesSuspensionsOrLimitRefusals() {
        var strict = new TreeMap<>(Map.of(
                BookingRule.NO_SHOWS_MAX,
                1,
                BookingRule.DAY_RESERVATIONS_MAX,
                1,
                BookingRule.WEEK_RESERVATIONS_MAX,
                1));
        propose(STAFF, new LibraryCommand.SetBookingRules(Scope.ALL, strict));
        String rows = row(1, 1, 2, "completed") + row(2, 4, 5, "no-show") + row(3, 6, 7, "cancelled");

        assertThat(take(TITLES + rows, false).counts().added()).isEqualTo(3);
        assertThat(one.personalNotices().forMessages(0).notices()).isEmpty();
        Instant now = one.clock.now();
        propose(ALICE, new LibraryCommand.Reserve(ALICE.user(), new SeatId(1), new Slot(now, now.plusSeconds(60))));
        assertThat(rejection(() ->
                        take(ALICE, (TITLES + row(4, 1, 2, "completed")).getBytes(StandardCharsets.UTF_8), false)))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
    }

    /**
     * A search stops when it reaches an old reservation. Old reservations that are imported later must not stop it
     * early.
     */
    @Test
    void importingOlderHistoryDoesNotHideNewerReservations() {
        int days = 1_440;
        propose(STAFF, new NameRetentionCommand.KeepNames(0));
        take(
                TITLES + row(1, 3 * days, 3 * days + 120, "completed") + row(2, 3 * days, 3 * days + 60, "no-show"),
                false);
        String old = IntStream.range(0, 1_200)
                .mapToObj(each -> row(3, 800 * days + 60 * each, 800 * days + 60 * each + 60, "completed"))
                .collect(Collectors.joining());
        assertThat(take(TITLES + old, false).counts().added()).isEqualTo(1_200);
        assertThat(take(TITLES + old, false).counts().unchanged()).isEqualTo(1_200);

        Optional<LocalDate> any = Optional.empty();
        List<BranchReport.Area> areas = one.useCases
                .reports()
                .build(call(STAFF), MAIN, new Reports.Days(any, any))
                .areas();
        assertThat(List.of(areas.getLast().used(), areas.getLast().noShows())).containsExactly(1, 1);
        assertThat(areas.getLast().total().used()).isEqualTo(120);
        var shorter = new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(BookingRule.MINUTES_MAX, 90)));
        var trial = one.useCases.ruleTrials().run(call(STAFF), List.of(shorter), 0);
        assertThat(List.of(trial.reservations(), trial.refusedCount())).containsExactly(2, 1);
        var then = new ReservationFilter(
                Optional.of(MAIN),
                "",
                Optional.empty(),
                new Slot(ago(4 * days), ago(0)),
                true,
                Optional.empty(),
                Set.of(),
                Optional.empty(),
                false);
        assertThat(new BranchReservations(one.gateway)
                        .list(call(STAFF), then, false, BranchReservations.Position.START, 10)
                        .entries())
                .hasSize(2);
    }

    @Test
    void rowIsMatchedByItsIdAtAnySeatAndTime() {
        String titles = "booking_id," + TITLES;
        int month = 30 * 1_440;
        take(
                titles + "past," + row(1, month, month + 60, "completed") + "live," + row(1, -180, -120, "confirmed"),
                false);

        String moved = titles + "past," + row(30, 120, 180, "completed") + "live," + row(30, -600, -540, "confirmed");
        assertThat(take(moved, false).counts().changed()).isEqualTo(2);
        assertThat(stored()).extracting(each -> each.seat().value()).containsExactly(30, 30);
    }

    @Test
    void retentionDeletesImportedReservationsAndReimportSkipsThem() {
        String table = TITLES + row(1, 5_000, 5_060, "completed") + row(2, 5_000, 5_060, "cancelled");
        take(table, false);
        assertThat(one.gateway.machine().readPastReservation(new ReservationId(2)))
                .isPresent();

        propose(STAFF, new LibraryCommand.SetRetention(2));
        await().until(() ->
                one.gateway.machine().readPastReservationsOf(ALICE.user(), 10).isEmpty());
        ImportReport again = take(table, false);
        assertThat(again.counts().added()).isZero();
        assertThat(again.format()).endsWith("without 2 rows that are older than the 2 days for which history is kept");
    }

    @Test
    void previewCountsTheRowsThatAreTooOldToKeepTheirNames() {
        int days = 1_440;
        String table = TITLES + row(5, 402 * days, 402 * days + 60, "completed") + row(6, days, days + 60, "no-show");

        assertThat(take(table, true).format())
                .endsWith("with 1 rows that will remain only as totals, because names are kept for 400 days");
    }

    @Test
    void importSkipsDaysThatAreAlreadyInTheTotals() {
        String table = TITLES + row(5, 14_400, 14_460, "completed") + row(6, 14_400, 14_460, "no-show");
        assertThat(take(table, false).counts().added()).isEqualTo(2);
        propose(STAFF, new NameRetentionCommand.KeepNames(2));
        await().until(() ->
                one.gateway.machine().history().nameRetention().droppedBefore().isAfter(ago(14_400)));
        ImportReport again = take(table + row(5, 28_800, 28_860, "completed"), false);
        assertThat(again.counts().added()).isEqualTo(1);
        assertThat(again.format()).endsWith("without 2 rows of days that are in the totals already");
    }

    @Test
    void importIsRefusedIfItWouldReadTooManyReservationsFromDisk() {
        assertThat(rejection(() -> propose(
                        STAFF, new ImportReservations(List.of(), -ImportReservations.UNCOMPARED_RESERVATIONS_MAX - 1))))
                .isEqualTo(Refusal.limitReached("uncomparedReservationsMax", 5_000));
    }

    @Test
    void peopleAreFoundByIdEmailOrCardAndOthersCountWithoutAName() {
        var people = ByteString.copyFromUtf8("student_id,name,email,card\nada,Ada,ada@uni.example,0077\n");
        one.imports
                .start(call(STAFF), Imports.Kind.PEOPLE, new Upload(people, ""), Choices.IMPORT)
                .get();
        String titles = "student_id,email,card,name,number,start,end\n";
        List<String> who = List.of("ada,,,", "old,ADA@uni.example,,", ",,77,", "left,,,", ",,,Ada", ",,,");
        String table = titles
                + IntStream.range(0, 6)
                        .mapToObj(at -> who.get(at) + "," + (at + 1) + hours(-72, -71) + "\n")
                        .collect(Collectors.joining());

        assertThat(take(table, false).review().nameless()).isEqualTo(3);
        assertThat(stored())
                .extracting(Reservation::isAnonymous)
                .containsExactly(false, false, false, true, true, true);
        var newest = one.useCases.reservationList().newest(call(STAFF), "", 10, 0);
        assertThat(newest)
                .extracting(each -> ReservationProtos.of(each).getStudentId())
                .containsOnly("ada", "");
        assertThat(take(table, false).counts()).isEqualTo(new ImportReport.Counts(0, 0, 6, 0, 0));
        var report =
                one.useCases.reports().build(call(STAFF), MAIN, new Reports.Days(Optional.empty(), Optional.empty()));
        assertThat(report.areas().stream().mapToInt(BranchReport.Area::used).sum())
                .isEqualTo(6);
        assertThat(take(titles + "S2021001,,77,,7" + hours(-9, -8), true).problems())
                .extracting(ImportReport.Problem::text)
                .containsExactly("'77' and 'S2021001' belong to different accounts");
        propose(STAFF, new NameRetentionCommand.KeepNames(1));
        await().until(() -> stored().isEmpty());
    }

    @Test
    void repeatedColumnsThatReleasedVersionsIgnoredAreStillIgnored() {
        ImportReport report =
                take("student_id,Name,Name,number,start,end\nS2021001,Alice,Desk,1" + hours(-9, -8), false);
        assertThat(report.done()).isTrue();
        assertThat(report.ignoredColumns()).contains("Name");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Tue, 11/03 | 11/01/2020 8:15:00 AM | 2020-11-03 09:00 to 2020-11-03 11:00
            Tue, 03/11 | 01/11/2020 8:15:00 AM | 2020-11-03 09:00 to 2020-11-03 11:00
            Mon, 11/16 | 11/01/2020 8:15:00 AM | 2020-11-16 09:00 to 2020-11-16 11:00
            Mon, 1/04  | 12/20/2020 8:15:00 AM | 2021-01-04 09:00 to 2021-01-04 11:00
            Sat, 2/29  | 12/20/2019 8:15:00 AM | 2020-02-29 09:00 to 2020-02-29 11:00
            Sat, 5/09  | 01/01/2020 8:15:00 AM | has no year
            Sun, 11/03 | 10/20/2020 8:15:00 AM | has no year
            Tue, 11/03 | ''                    | has no year
            """)
    void missingYearFollowsFromTheWeekdayAndTheCreationTime(String day, String created, String expected) {
        ImportReport report = take(
                "name;number;begin;end;created\nAda;1;%1$s 9:00 AM;%1$s 11:00 AM;%2$s".formatted(day, created), true);
        assertThat(
                        report.isValid()
                                ? report.changes().getFirst().details()
                                : report.problems().getFirst().text())
                .contains(expected);
    }
}
