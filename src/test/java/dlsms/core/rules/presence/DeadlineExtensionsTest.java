package dlsms.core.rules.presence;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import dlsms.core.rules.accounts.UserRules;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a deadline doesn't run while nobody can meet it. The clock starts at 08:00. */
class DeadlineExtensionsTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;

    @BeforeEach
    void suspendAfterOneNoShow() {
        campus.sets("""
                [{"no_shows_max": 1, "away_minutes": 30, "late_return_counts": true, "hold_minutes": 10},
                 {"branch": "Main", "area": "Rooms", "approval_hours": 48}]""");
    }

    private Reservation reserves(SeatId seat, String from, String until, Student... guests) {
        return accepted(ann.reserves(seat, campus.from(from, until), guests));
    }

    private void assertKeptUntil(Reservation reservation, String time) {
        campus.waitsUntil(campus.at(time).minusSeconds(1));
        assertThat(campus.status(reservation).isOpen()).isTrue();
        assertThat(isSuspended()).isFalse();
        campus.waitsUntil(time);
        assertThat(campus.status(reservation).isOpen()).isFalse();
    }

    private boolean isSuspended() {
        return library.state.users().stream().anyMatch(user -> !UserRules.mayReserve(user, library.now()));
    }

    @Test
    void outageStartsANewCheckInWindow() {
        Reservation desk = reserves(DESK, "08:10", "12:00");
        library.outage(ofMinutes(60));
        library.tick();

        assertKeptUntil(desk, "09:15");
        assertThat(isSuspended()).isTrue();
    }

    @Test
    void userCanCheckInBeforeTheFirstTickAfterAnOutage() {
        Reservation desk = reserves(DESK, "08:10", "12:00");
        library.outage(ofMinutes(60));

        assertThat(accepted(ann.checksIn(desk)).status()).isEqualTo(Status.CHECKED_IN);
    }

    @Test
    void outageBeforeTheStartChangesNothing() {
        Reservation desk = reserves(DESK, "09:05", "12:00");
        library.outage(ofMinutes(60));

        assertKeptUntil(desk, "09:20");
    }

    @Test
    void reservationThatEndsDuringAnOutageIsCancelledWithoutANoShow() {
        Reservation desk = reserves(DESK, "08:10", "08:50");
        library.outage(ofMinutes(60));
        library.tick();

        assertThat(campus.status(desk)).isEqualTo(Status.CANCELLED);
        assertThat(isSuspended()).isFalse();
    }

    @Test
    void outageExtendsABreak() {
        Reservation desk = accepted(ann.sitsDown(DESK, campus.at("12:00")));
        accepted(ann.stepsAway(desk));
        library.outage(ofMinutes(60));

        assertKeptUntil(desk, "09:15");
    }

    @Test
    void outageExtendsAHold() {
        Reservation desk = reserves(DESK, "08:00", "12:00");
        library.waits(2, 1);
        ann.cancels(desk);
        library.outage(ofMinutes(60));
        library.tick();

        Campus.refused(Refusal.OFFERED, campus.cem.sitsDown(DESK, campus.at("12:00")));
        campus.waitsUntil("09:15");
        accepted(campus.cem.sitsDown(DESK, campus.at("12:00")));
    }

    @Test
    void outageExtendsTheTimeForGuestsToConfirm() {
        campus.sets("""
                {"branch": "Main", "area": "Rooms", "confirmations_min": 1, "confirm_minutes": 30}""");
        Reservation room = reserves(ROOM, "14:00", "16:00", campus.ben);
        assertThat(library.state.availabilityNeededSince()).contains(campus.at("08:15"));
        library.outage(ofMinutes(60));

        assertKeptUntil(room, "09:15");
    }

    @Test
    void checkInWindowStartsWhenTheLibraryOpens() {
        var late = new SpecialDay(List.of(new OpenSpan(9 * 60, 20 * 60)), "");
        library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.empty(),
                new TreeMap<>(Map.of(LocalDate.parse("2026-03-02"), late)),
                new TreeSet<>(),
                false));

        assertKeptUntil(library.reserved(1, 1, campus.from("08:00", "12:00")), "09:15");
    }

    @Test
    void checkInWindowStartsWithTheApproval() {
        Reservation room = reserves(ROOM, "08:00", "12:00");
        campus.waitsUntil("08:40");
        accepted(campus.decides(room, true));

        assertKeptUntil(room, "08:55");
    }

    @Test
    void approvalJustBeforeTheEndCausesNoNoShow() {
        Reservation room = reserves(ROOM, "08:00", "09:00");
        campus.waitsUntil("08:59");
        accepted(campus.decides(room, true));
        campus.waitsUntil("09:30");

        assertThat(campus.status(room)).isEqualTo(Status.CANCELLED);
    }

    @Test
    void movingThroughARoomThatNeedsApprovalDoesNotRenewTheDeadline() {
        Reservation desk = reserves(DESK, "08:00", "12:00");
        campus.waitsUntil("08:14");

        assertKeptUntil(accepted(ann.moves(accepted(ann.moves(desk, ROOM)), DESK)), "08:15");
    }

    @Test
    void roomThatIsNeverApprovedIsCancelledAtItsEnd() {
        Reservation room = reserves(ROOM, "08:00", "10:00");

        assertKeptUntil(room, "10:00");
        assertThat(campus.status(room)).isEqualTo(Status.CANCELLED);
    }

    @Test
    void movingAwayFromAnUnapprovedRoomDoesNotKeepItsDeadline() {
        Reservation room = reserves(ROOM, "08:00", "12:00");
        campus.waitsUntil("08:40");

        assertKeptUntil(accepted(ann.moves(room, OTHER_DESK)), "08:55");
    }

    @Test
    void guestsWhoConfirmLateAtMostDoubleTheWindow() {
        campus.sets("""
                {"branch": "Main", "area": "Rooms", "confirmations_min": 1}""");
        Reservation room = reserves(ROOM, "08:00", "12:00", campus.ben);
        campus.waitsUntil("08:14");
        accepted(campus.ben.confirms(room));
        campus.waitsUntil("08:28");
        accepted(ann.cancels(room));
        Reservation resumed = accepted(ann.undoes(room));
        accepted(campus.ben.declines(resumed));
        accepted(campus.ben.confirms(resumed));

        assertKeptUntil(resumed, "08:30");
        assertThat(isSuspended()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hostMayMoveOrCancelAfterALateConfirmation(boolean moves) {
        campus.sets("""
                {"branch": "Main", "area": "Rooms", "confirmations_min": 1, "late_cancel_counts": true}""");
        Reservation room = reserves(ROOM, "08:00", "12:00", campus.ben);
        campus.waitsUntil("08:14");
        accepted(campus.ben.confirms(room));
        campus.waitsUntil("08:28");
        accepted(campus.ben.declines(room));
        accepted(campus.ben.confirms(room));

        accepted(moves ? ann.moves(room, Campus.OTHER_ROOM) : ann.cancels(room));
        campus.waitsUntil("09:00");

        assertThat(isSuspended()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"08:40, true", "08:54, false"})
    void hostIsPenalisedOnlyAfterAFullWindowWithAllGuestsConfirmed(String confirmation, boolean isPenalised) {
        campus.sets("""
                {"branch": "Main", "area": "Rooms", "approval_hours": 48, "confirmations_min": 1,
                 "confirm_minutes": 90}""");
        Reservation room = reserves(ROOM, "08:00", "12:00", campus.ben);
        campus.waitsUntil("08:40");
        accepted(library.does(new PartyCommand.DecideApproval(room.id(), true, false)));
        campus.waitsUntil(confirmation);
        accepted(campus.ben.confirms(room));

        assertKeptUntil(room, "08:55");
        assertThat(isSuspended()).isEqualTo(isPenalised);
    }
}
