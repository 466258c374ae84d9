package dlsms.core.rules.reservations;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.DOCTORAL_DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that a continuation is checked for what it adds, and inherits no exemption that it could not earn. */
class ContinuationTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;

    @Test
    void undoGivesBackWhatCouldNotBeReservedToday() {
        campus.sets("{ahead_days_max: 7, minutes_max: 60, day_minutes_max: 60, people_min: 2}");
        Reservation imported = campus.imports(ann, DESK, campus.from("2026-03-22 09:00", "12:00"));

        Reservation again = accepted(ann.undoes(accepted(ann.cancels(imported))));

        assertThat(again.slot()).isEqualTo(imported.slot());
        assertThat(again.details().uncounted()).isTrue();
    }

    @Test
    void onlyTheTimeAddedToAnImportCounts() {
        campus.sets("{day_minutes_max: 120, week_minutes_max: 150, sitting_down_is_free: true}");
        Reservation imported = campus.imports(ann, DESK, campus.from("09:00", "12:00"));

        refused(Refusal.DAY_TOO_LONG, ann.changesEnd(imported, campus.at("14:30")));
        accepted(ann.changesEnd(imported, campus.at("13:00")));
        accepted(ann.changesEnd(imported, campus.at("13:30")));
        refused(Refusal.DAY_TOO_LONG, ann.reserves(TABLE, campus.from("15:00", "16:00")));
        campus.waitsUntil("09:00");
        campus.waitsUntil("2026-03-03 08:00");
        refused(Refusal.WEEK_TOO_LONG, ann.reserves(TABLE, campus.from("09:00", "10:30")));
        accepted(ann.reserves(TABLE, campus.from("09:00", "10:00")));
    }

    @Test
    void importedHourDoesNotBecomeADay() {
        campus.sets("{day_minutes_max: 120, sitting_down_is_free: true}");
        Reservation imported = campus.imports(ann, DESK, campus.from("09:00", "10:00"));

        refused(
                Refusal.DAY_TOO_LONG,
                ann.does(new LibraryCommand.Move(
                        imported.id(), DESK, Optional.empty(), Optional.of(campus.from("2026-03-05 08:00", "22:00")))));
    }

    @Test
    void walkInIsFreeOnlyWhereOneCouldSitDown() {
        campus.sets("[{week_minutes_max: 60, sitting_down_is_free: true}, "
                + "{branch: 'Main', area: 'Doctoral', reservation_needed: true}]");
        Reservation there = accepted(ann.moves(accepted(ann.sitsDown(DESK, campus.at("13:00"))), TABLE));

        assertThat(accepted(ann.changesEnd(there, campus.at("14:00"))).details().uncounted())
                .isTrue();
        refused(Refusal.WEEK_TOO_LONG, ann.moves(there, DOCTORAL_DESK));
    }

    @Test
    void lengthThatStaffAllowedDoesNotFollowAMove() {
        campus.sets("{minutes_max: 60}");
        Reservation byStaff = library.reserved(ann.id().value(), DESK.value(), campus.from("08:00", "20:00"));
        accepted(ann.checksIn(byStaff));

        refused(Refusal.LONGER_THAN_ALLOWED, ann.moves(byStaff, OTHER_DESK));
    }

    @Test
    void undoKeepsWhatStaffAllowedBeyondAQuotaUnlessTheUserHasReservedSince() {
        campus.sets("{day_minutes_max: 60}");
        Reservation granted = campus.library.reserved(1, 1, campus.from("09:00", "15:00"));
        Reservation resumed = accepted(ann.undoes(accepted(ann.cancels(granted))));

        accepted(ann.cancels(resumed));
        accepted(ann.reserves(Campus.TABLE, campus.from("16:00", "17:00")));

        refused(Refusal.DAY_TOO_LONG, ann.undoes(resumed));
    }
}
