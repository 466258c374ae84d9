package dlsms.core.rules.reservations;

import static dlsms.core.rules.Campus.ANNEX_DESK;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how gate passages prevent and withdraw no-shows. The clock starts at 08:00. */
class ArrivalRulesTest {

    private static final UserId ANN = new UserId(1);

    private final Campus campus = new Campus();
    private final Library library = campus.library;

    @BeforeEach
    void suspendAfterOneNoShow() {
        campus.sets("""
                {"no_shows_max": 1, "pause_days": 1, "away_minutes": 30, "day_reservations_max": 2}""");
    }

    private Reservation reserves(SeatId seat, String from, String until) {
        return accepted(campus.ann.reserves(seat, campus.from(from, until)));
    }

    private void passes(String time, boolean enters) {
        List<ReservationId> all =
                library.reservations().stream().map(Reservation::id).toList();
        library.does(new PresenceCommand.PassGate(ANN, new Passage("Main", campus.at(time), 0, enters), all));
    }

    private Optional<Instant> suspendedUntil() {
        return library.state.user(ANN).orElseThrow().details().pausedUntil();
    }

    private List<Status> statuses() {
        return library.reservations().stream().map(Reservation::status).toList();
    }

    @Test
    void userWhoIsInsideIsCheckedInAtEachStart() {
        reserves(DESK, "09:00", "10:00");
        reserves(DESK, "10:00", "11:00");
        passes("08:00", true);
        assertThat(library.state.nextDeadline()).contains(campus.at("09:00"));

        campus.waitsUntil("09:00");
        assertThat(statuses()).containsExactly(Status.CHECKED_IN, Status.CONFIRMED);
        campus.waitsUntil("10:00");
        assertThat(statuses()).containsExactly(Status.COMPLETED, Status.CHECKED_IN);
    }

    @Test
    void checkInSucceedsAfterTheGateHasCheckedIn() {
        passes("08:00", true);
        Reservation desk = reserves(DESK, "08:00", "10:00");
        library.tick();

        assertThat(campus.ann.checksIn(desk)).isInstanceOf(Outcome.CheckedIn.class);
    }

    @Test
    void userWhoHasLeftOrIsInAnotherBranchIsNotCheckedIn() {
        reserves(ANNEX_DESK, "08:30", "09:00");
        reserves(DESK, "09:00", "10:00");
        passes("08:00", true);
        campus.waitsUntil("08:50");
        passes("08:50", false);
        campus.waitsUntil("09:15");

        assertThat(statuses()).containsExactly(Status.NO_SHOW, Status.NO_SHOW);
    }

    @Test
    void leavingBeforeTheTickStartsABreak() {
        Reservation desk = reserves(DESK, "09:00", "12:00");
        passes("08:00", true);
        library.waitUntil(campus.at("09:05"));
        passes("09:05", false);

        assertThat(library.state.reservation(desk.id())).get().matches(Reservation::isAway);
    }

    @Test
    void delayedPassageWithdrawsTheNoShowAndRestoresTheSeat() {
        reserves(DESK, "09:00", "12:00");
        campus.waitsUntil("09:30");
        passes("08:55", true);

        assertThat(statuses()).containsExactly(Status.CANCELLED, Status.CHECKED_IN);
        assertThat(suspendedUntil()).isEmpty();
    }

    @Test
    void restoredSeatFollowsTheGatesFurtherPassages() {
        reserves(DESK, "09:00", "12:00");
        campus.waitsUntil("10:00");
        passes("09:05", true);
        passes("09:20", false);
        assertThat(library.reservations().getLast().isAway()).isTrue();
        passes("09:30", true);
        assertThat(library.reservations().getLast().isAway()).isFalse();
    }

    @Test
    void restoredSeatIsReleasedIfTheUserHadLeftBeforeTheStart() {
        campus.sets("""
                {"no_shows_max": 1}""");
        reserves(DESK, "10:00", "14:00");
        campus.waitsUntil("11:00");
        passes("08:00", true);
        passes("08:05", false);
        campus.waitsUntil("11:05");

        assertThat(statuses()).noneMatch(Status::isOpen);
    }

    @Test
    void restoredSeatDoesNotExceedALimit() {
        campus.sets("""
                {"day_reservations_max": 1}""");
        reserves(DESK, "09:00", "12:00");
        campus.waitsUntil("09:30");
        reserves(OTHER_DESK, "14:00", "16:00");
        passes("09:05", true);

        assertThat(statuses()).containsExactly(Status.CANCELLED, Status.CONFIRMED);
    }

    @Test
    void furtherNoShowDoesNotShortenASuspension() {
        campus.sets("""
                {"branch": "Main", "area": "Rooms", "pause_days": 30}""");
        reserves(ROOM, "09:00", "10:00");
        reserves(DESK, "10:00", "11:00");
        campus.waitsUntil("09:15");
        campus.waitsUntil("10:15");

        assertThat(suspendedUntil()).contains(campus.at("2026-04-01 09:15"));
    }
}
