package dlsms.core.rules.penalties;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what a stay costs if staff cut it short. The clock starts at 08:00. */
class StaffInterruptionsTest {

    private static final Actor WITH_REASON = Library.STAFF.withReason("The desk is needed for an exam");

    @ParameterizedTest
    @CsvSource({
        "cancel, Exam, true",
        "cancel, ' ', false",
        "end, Exam, true",
        "end, ' ', false",
        "shorten, Exam, true",
        "shorten, ' ', false"
    })
    void onlyACutWithAReasonCostsNoReservationAndNoGap(String action, String reason, boolean isAccepted) {
        var campus = new Campus();
        campus.sets("{day_reservations_max: 1, week_reservations_max: 1, gap_minutes: 120}");
        Reservation first = accepted(campus.ann.sitsDown(TABLE, campus.at("12:00")));
        campus.waitsUntil("08:30");
        Reservation moved = accepted(campus.ann.moves(first, DESK));
        campus.waitsUntil("09:00");
        LibraryCommand cut = switch (action) {
            case "cancel" -> new LibraryCommand.Cancel(moved.id());
            case "end" -> new LibraryCommand.End(moved.id());
            default -> new LibraryCommand.ChangeEnd(moved.id(), campus.at("09:30"));
        };
        accepted(campus.library.does(Library.STAFF.withReason(reason), cut));

        Outcome outcome = campus.ann.reserves(OTHER_DESK, campus.from("09:30", "12:00"));
        assertThat(outcome instanceof Outcome.Reserved).isEqualTo(isAccepted);
    }

    @Test
    void interruptedNightCanBeExtendedAlthoughTheNextDaysReservationIsUsed() {
        var night = new Campus();
        night.sets("{day_reservations_max: 1}");
        night.sets("{weekdays: ['SUNDAY'], minutes_max: 60}");
        Reservation stay =
                accepted(night.ann.reserves(DESK, new Slot(night.at("22:00"), night.at("2026-03-03 04:00"))));
        night.library.does(
                Library.STAFF.withReason("Cleaning"),
                new LibraryCommand.ChangeEnd(stay.id(), night.at("2026-03-03 01:00")));
        accepted(night.ann.reserves(DESK, night.from("2026-03-03 10:00", "12:00")));

        accepted(night.ann.changesEnd(stay, night.at("2026-03-03 02:00")));
    }

    @Test
    void hostAndGuestPayOnlyForTheUsedTime() {
        var campus = new Campus();
        campus.sets("{day_reservations_max: 1, day_minutes_max: 240, limits_for_guests: true}");
        Reservation room = accepted(campus.ann.reserves(ROOM, campus.from("08:00", "12:00"), campus.ben));
        accepted(campus.ben.confirms(room));
        accepted(campus.ann.checksIn(room));
        campus.waitsUntil("09:00");
        accepted(campus.library.does(WITH_REASON, new LibraryCommand.Cancel(room.id())));

        refused(Refusal.DAY_TOO_LONG, campus.ann.reserves(DESK, campus.from("09:00", "12:01")));
        refused(Refusal.DAY_TOO_LONG, campus.ben.reserves(DESK, campus.from("09:00", "12:01")));
        accepted(campus.ann.reserves(DESK, campus.from("09:00", "12:00")));
        accepted(campus.ben.reserves(OTHER_DESK, campus.from("09:00", "12:00")));
    }

    @Test
    void staffCannotExcuseTheirOwnStay() {
        var campus = new Campus();
        var registered =
                (Outcome.Registered) campus.library.does(new LibraryCommand.Register("L1", "Lee", "hash", Role.STAFF));
        Actor lee = Actor.of(registered.user()).withReason("Exam");
        Reservation own =
                accepted(campus.library.does(lee, new LibraryCommand.SitDown(lee.user(), DESK, campus.at("12:00"))));
        campus.waitsUntil("09:00");

        Reservation ended = accepted(campus.library.does(lee, new LibraryCommand.End(own.id())));

        assertThat(ended.details().interrupted()).isFalse();
    }
}
