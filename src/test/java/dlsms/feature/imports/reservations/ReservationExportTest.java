package dlsms.feature.imports.reservations;

import static dlsms.service.UseCaseCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.LocalDays;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Guest;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationFigures;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.Choices;
import dlsms.feature.imports.table.ImportReport;
import dlsms.integration.sheet.limits.ImportableSize;
import dlsms.service.Failure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReservationExportTest extends ReservationImportFixture {

    private static final Duration STEP = Duration.ofSeconds(1_234);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void exportChangesNothingHereAndGivesTheSameReportsElsewhere(boolean excel, @TempDir Path folder) {
        retireSeat();
        useTheLibrary();
        String table = csv("", "");
        List<?> totals = totals();
        byte[] file = export("", "", excel);
        assertThat(table).contains("no-show", ",yes,", ",desk,", ",3,\r\n").doesNotContain("S2021002", "erased");
        assertChangesNothing(file);

        stop();
        start(folder);
        retireSeat();
        one.clock.advance(STEP.multipliedBy(2));
        assertThat(take(STAFF, file, false).problems()).isEmpty();
        assertThat(csv("", "")).isEqualTo(table);
        assertThat(totals()).isEqualTo(totals);
        assertChangesNothing(file);
    }

    /** Leaves a retired and an active seat with the same label. */
    private void retireSeat() {
        propose(
                STAFF,
                new LibraryCommand.ChangeSeat(
                        new SeatId(5), SeatChange.builder().retired(true).build(), LibraryCommand.WhenReserved.REFUSE));
        propose(
                STAFF,
                new LibraryCommand.ChangeSeat(
                        new SeatId(6), SeatChange.builder().label("A5").build(), LibraryCommand.WhenReserved.REFUSE));
    }

    private void useTheLibrary() {
        propose(
                STAFF,
                new LibraryCommand.SetBookingRules(
                        Scope.ALL,
                        new TreeMap<>(
                                Map.of(BookingRule.CHECK_IN_LATE_MINUTES, 7, BookingRule.SEATS_AT_A_TIME_MAX, 9))));
        take(
                TITLES + row(5, 3_000, 3_060, "completed") + (",6" + hours(-72, -71) + ",cancelled\n").repeat(2)
                        + "S2021002,6" + hours(5, 6) + ",confirmed",
                false);
        propose(ALICE, new LibraryCommand.End(sitDown(1, 1)));
        ReservationId moved = sitDown(1, 1);
        ReservationId cancelled = sitDown(1, 2);
        sitDown(2, 3);
        sitDown(3, 30);
        reserve(4, 0, PartyRequest.ALONE);
        propose(ALICE, new LibraryCommand.Cancel(reserve(7, 600, PartyRequest.ALONE)));
        propose(ALICE, new LibraryCommand.Cancel(reserve(7, 600, PartyRequest.ALONE)));
        reserve(7, 600, new PartyRequest(3, List.of(Guest.invited(new UserId(3), false))));
        one.clock.advance(STEP);
        propose(ALICE, new LibraryCommand.Cancel(cancelled));
        propose(ALICE, new LibraryCommand.Move(moved, new SeatId(8), Optional.empty(), Optional.empty()));
        one.clock.advance(STEP);
        propose(ALICE, new LibraryCommand.End(newest()));
        propose(STAFF, new LibraryCommand.EraseUser(new UserId(2)));
        propose(STAFF, new LibraryCommand.Tick());
    }

    @Test
    void periodsAreLocalDaysAndTheRepeatedHourIsUnambiguous() {
        take("""
                source_id,student_id,number,start,end
                a,S2021001,5,2023-10-28T21:00Z,2023-10-28T22:30Z
                b,S2021001,5,2023-10-28T22:30Z,2023-10-28T23:00Z
                c,S2021001,5,2023-10-29T00:30Z,2023-10-29T01:30Z
                """, false);

        assertThat(csv("", "2023-10-28").lines()).hasSize(2);
        assertThat(csv("2023-10-29", "2023-10-29"))
                .hasLineCount(3)
                .contains(",A5,,2023-10-29 02:30+02,2023-10-29 02:30+01,completed");
        assertThat(csv("2023-10-30", "").lines()).hasSize(1);
        assertChangesNothing(export("", "", false));
        assertThat(failure(() -> ReservationExport.Days.of("soon", ""))).isInstanceOf(Failure.Invalid.class);
        assertThat(failure(() -> ReservationExport.Days.of("2023-10-29", "2023-10-28")))
                .isInstanceOf(Failure.Invalid.class);
    }

    @Test
    void seriesSurvivesAnExportInParts(@TempDir Path folder) {
        take("source_id,number,start,end\na,5,2023-10-02 9:00,10:00\na,5,2023-10-09 9:00,10:00", false);
        List<String> parts = List.of(csv("", "2023-10-02"), csv("2023-10-03", ""));
        stop();
        start(folder);
        parts.forEach(part -> take(part, false));
        assertThat(stored()).hasSize(2);
    }

    @Test
    void correctedRowOfAnExportReplacesItsReservation(@TempDir Path folder) {
        take("number,start,end\n5,2023-10-02 9:00,10:00", false);
        String table = csv("", "");
        stop();
        start(folder);
        take(table, false);
        assertThat(take(table.replace("2023-10-02", "2023-10-03"), false)
                        .counts()
                        .changed())
                .isOne();
        assertThat(stored()).hasSize(1);
    }

    @Test
    void oldExportDoesNotUndoACancellation() {
        ReservationId id = reserve(1, 600, PartyRequest.ALONE);
        String old = csv("", "");
        propose(ALICE, new LibraryCommand.Cancel(id));

        assertThat(take(old, false).review().leftOut()).isOne();
        assertThat(stored()).hasSize(1);
    }

    @Test
    void invalidOptionalCellsAreReported() {
        String table = "number,start,end,party_size,check_in_proof,continued_by_move\n1" + hours(-3, -2)
                + ",2021001,eye,maybe";
        assertThat(take(table, true).problems())
                .extracting(ImportReport.Problem::column)
                .containsExactlyInAnyOrder("party_size", "check_in_proof", "continued_by_move");
    }

    @Test
    void sizeIsLimitedToWhatAnImportAccepts() {
        var size = new ImportableSize();
        assertThat(IntStream.range(0, 250_000)
                        .allMatch(row -> size.add(List.of("a")).isEmpty()))
                .isTrue();
        assertThat(size.add(List.of("a")).orElseThrow()).contains("rowsMax");
        assertThat(new ImportableSize()
                        .add(Collections.nCopies(49, "a".repeat(1 << 20)))
                        .orElseThrow())
                .contains("textBytesMax");
    }

    private void assertChangesNothing(byte[] file) {
        List<Reservation> before = stored();
        choices = new Choices(false, true);
        ImportReport report = take(STAFF, file, false);
        assertThat(report.problems()).isEmpty();
        assertThat(report.counts()).isEqualTo(new ImportReport.Counts(0, 0, before.size(), 0, 0));
        assertThat(stored()).isEqualTo(before);
    }

    /** Returns every figure that reports and totals are made of, for a fixed time. */
    private List<String> totals() {
        var calendar = one.gateway.read(call(STAFF), state -> state.calendars().at(Scope.ALL));
        List<String> amounts = new ArrayList<>();
        var figures = new ReservationFigures(
                LocalDays.of(calendar.zone()),
                ago(-60),
                (day, figure, key, amount) -> amounts.add(day + " " + figure + " " + key + " " + amount));
        stored().forEach(each -> figures.add(each, each.slot().start()));
        return amounts.stream().sorted().toList();
    }

    private ReservationId sitDown(int user, int seat) {
        propose(
                STAFF,
                new LibraryCommand.SitDown(new UserId(user), new SeatId(seat), ago(-180), Optional.of(Proof.DESK)));
        return newest();
    }

    private ReservationId reserve(int seat, int inMinutes, PartyRequest party) {
        propose(
                STAFF,
                new LibraryCommand.Reserve(
                        ALICE.user(), new SeatId(seat), new Slot(ago(-inMinutes), ago(-inMinutes - 60)), false, party));
        return newest();
    }

    private ReservationId newest() {
        return new ReservationId(read(state -> state.lastIds().reservation()));
    }

    private String csv(String first, String last) {
        return new String(export(first, last, false), StandardCharsets.UTF_8);
    }

    private byte[] export(String first, String last, boolean excel) {
        return one.exports.reservations(call(STAFF), ReservationExport.Days.of(first, last), excel);
    }
}
