package dlsms.feature.imports.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.feature.imports.Choices;
import dlsms.feature.imports.Imports;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.Upload;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ImportConflictsTest extends ReservationImportFixture {

    @Test
    void conflictsOfFutureRowsAreListedForStaffToDecide() {
        propose(
                STAFF,
                new LibraryCommand.SetBookingRules(
                        Scope.ALL, new TreeMap<>(Map.of(BookingRule.OPEN_RESERVATIONS_MAX, 1))));
        propose(ALICE, new LibraryCommand.Reserve(ALICE.user(), new SeatId(1), new Slot(ago(-120), ago(-180))));
        var closed = ByteString.copyFromUtf8("number,branch,area,closed\n4,Main Library,Silent Study Zone,yes\n");
        assertThat(one.imports
                        .start(call(STAFF), Imports.Kind.SEATS, new Upload(closed, ""), Choices.IMPORT)
                        .get()
                        .problems())
                .isEmpty();
        String table = String.join(
                "\n",
                "student_id,name,number,start,end",
                "S2021002,,2" + hours(2, 3),
                "S2021002,,2" + hours(4, 5),
                "S2021003,,1" + hours(2, 3),
                ",Ada Lind,3" + hours(2, 3),
                "S2021003,,4" + hours(2, 3),
                "S2021003,,2" + hours(2, 4),
                "S2021003,,2" + hours(20_000, 20_001));

        List<ImportReport.Conflict> conflicts = take(table, true).review().conflicts();
        assertThat(conflicts)
                .extracting(each -> each.row() + " " + each.isLeftOut())
                .containsExactly("3 false", "4 true", "5 true", "6 true", "7 true", "8 true");
        assertThat(conflicts.get(2).title()).startsWith("Ada Lind at ");
        choices = new Choices(true, false);
        assertThat(take(table, false).counts().added()).isOne();
        choices = Choices.NONE;
        assertThat(take(table, false).counts()).isEqualTo(new ImportReport.Counts(1, 0, 1, 0, 0));
        assertThat(stored()).hasSize(3).allMatch(each -> each.status() == Reservation.Status.CONFIRMED);
    }

    @Test
    void futureRowOfAnUnknownPersonIsListedAlthoughItsSeatWasImportedBefore() {
        take(TITLES + "S2021001,1" + hours(2, 3) + ",confirmed", false);
        assertThat(take(TITLES + "unknown,1" + hours(2, 3) + ",confirmed", false)
                        .review()
                        .leftOut())
                .isOne();
        assertThat(stored()).extracting(Reservation::user).containsExactly(ALICE.user());
    }

    @Test
    void skippingConflictsKeepsCorrectionsAndFreesTheSeatsOfSkippedRows() {
        propose(
                STAFF,
                new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(BookingRule.MINUTES_MAX, 60))));
        take(TITLES + "S2021001,1" + hours(2, 3) + ",confirmed", false);
        choices = new Choices(true, false);
        take(
                String.join(
                        "\n",
                        "student_id,number,start,end",
                        "S2021001,1" + hours(2, 4),
                        "S2021002,2" + hours(2, 5),
                        "S2021003,2" + hours(3, 4)),
                false);
        assertThat(stored()).extracting(each -> each.user().value()).containsExactly(1, 3);
    }

    @Test
    void rulesIgnoreReservationsThatTheFileReplacesOrDeletes() {
        propose(
                STAFF,
                new LibraryCommand.SetBookingRules(
                        Scope.ALL, new TreeMap<>(Map.of(BookingRule.OPEN_RESERVATIONS_MAX, 1))));
        take(TITLES + row(1, -180, -120, "confirmed") + row(1, -300, -240, "confirmed"), false);
        String newer = TITLES + row(1, -180, -120, "cancelled") + row(2, -420, -360, "confirmed");

        assertThat(take(newer, true).review().conflictCount()).isOne();
        choices = new Choices(true, true);
        assertThat(take(newer, true).review().conflicts()).isEmpty();
    }
}
