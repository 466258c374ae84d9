package dlsms.core.rules.eligibility;

import static dlsms.core.model.Refusal.OPEN_TOO_LONG;
import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import dlsms.core.rules.administration.RuleTrial;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code open_minutes_max}, with a limit of four hours. */
class OpenTimeLimitTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;

    @BeforeEach
    void setRule() {
        campus.sets("{open_minutes_max: 240}");
    }

    @Test
    void refusalNamesTheMinuteFromWhichTheRequestIsAccepted() {
        Reservation first = accepted(ann.reserves(DESK, campus.from("09:00", "12:00")));
        Slot nextWeek = campus.from("2026-03-09 09:00", "11:30");

        assertThat(ann.reserves(ROOM, nextWeek))
                .isEqualTo(OPEN_TOO_LONG.rejected(240).retryableFrom(campus.at("10:30")));

        campus.waitsUntil("09:00");
        accepted(ann.checksIn(first));
        campus.waitsUntil("10:29");
        refused(OPEN_TOO_LONG, ann.reserves(ROOM, nextWeek));
        campus.waitsUntil("10:30");
        accepted(ann.reserves(ROOM, nextWeek));
    }

    @Test
    void refusalNamesNoTimeIfWaitingDoesNotHelp() {
        assertThat(ann.reserves(DESK, campus.from("09:00", "13:01"))).isEqualTo(OPEN_TOO_LONG.rejected(240));
        accepted(ann.reserves(DESK, campus.from("2026-03-09 09:00", "13:00")));
        assertThat(ann.reserves(DESK, campus.from("09:00", "10:00"))).isEqualTo(OPEN_TOO_LONG.rejected(240));
    }

    @Test
    void refusalOfASeriesNamesNoTimeAfterItsFirstStart() {
        Outcome outcome =
                ann.reservesSeveral(DESK, campus.from("09:00", "12:00"), campus.from("2026-03-16 09:00", "12:00"));

        assertThat(refused(OPEN_TOO_LONG, outcome).possibleFrom()).isEmpty();
    }

    @Test
    void everyWayToGetTimeCounts() {
        Reservation cancelled = accepted(ann.reserves(DESK, campus.from("18:00", "20:00")));
        accepted(ann.cancels(cancelled));
        Reservation held = accepted(ann.reserves(DESK, campus.from("12:00", "15:00")));

        refused(OPEN_TOO_LONG, ann.undoes(cancelled));
        refused(OPEN_TOO_LONG, ann.sitsDown(OTHER_DESK, campus.at("09:01")));
        refused(OPEN_TOO_LONG, ann.reservesAny(campus.from("09:00", "11:00"), anyIn("")));
        refused(OPEN_TOO_LONG, ann.reservesSeveral(DESK, campus.from("09:00", "10:00"), campus.from("16:00", "17:00")));
        refused(OPEN_TOO_LONG, ann.waitsFor(ROOM, campus.from("16:00", "21:00")));
        assertThat(refused(OPEN_TOO_LONG, ann.changesEnd(held, campus.at("17:00")))
                        .possibleFrom())
                .contains(campus.at("13:00"));
        assertThat(ann.changesEnd(held, campus.at("19:00"))).isEqualTo(OPEN_TOO_LONG.rejected(240));
        accepted(ann.changesEnd(held, campus.at("16:00")));
    }

    @Test
    void staffCanExceedTheLimitAndTheUserCanStillMove() {
        Reservation granted = accepted(
                campus.library.does(new LibraryCommand.Reserve(ann.id(), DESK, campus.from("09:00", "15:00"))));

        Reservation moved = accepted(ann.moves(granted, OTHER_DESK));

        refused(OPEN_TOO_LONG, ann.changesEnd(moved, campus.at("15:30")));
        accepted(ann.cancels(moved));
        accepted(ann.undoes(moved));
    }

    @Test
    void placeWithItsOwnLimitCountsSeparately() {
        campus.sets("{branch: Main, area: Rooms, open_minutes_max: 60}");
        Reservation desk = accepted(ann.reserves(DESK, campus.from("09:00", "13:00")));

        refused(OPEN_TOO_LONG, ann.moves(desk, ROOM));
        accepted(ann.reserves(ROOM, campus.from("14:00", "15:00")));
    }

    @Test
    void seatIsOfferedOnlyWhenTheUserHasEnoughTimeLeft() {
        Reservation bens = accepted(ben.reserves(DESK, campus.from("14:00", "16:00")));
        Reservation anns = accepted(ann.reserves(DESK, campus.from("09:00", "12:00")));
        ann.waitsFor(DESK, bens.slot());

        accepted(ben.cancels(bens));
        assertThat(ann.offeredSeats()).isEmpty();

        accepted(ann.cancels(anns));
        assertThat(ann.offeredSeats()).containsExactly(DESK);
    }

    @Test
    void drawGivesNoSeatBeyondTheLimit() {
        campus.sets("{open_minutes_max: 240, ahead_days_max: 1, ahead_from: '18:00', daily_draw: true}");
        Slot tomorrow = campus.from("2026-03-03 09:00", "12:00");
        accepted(ann.reserves(DESK, campus.from("19:00", "21:00")));
        assertThat(ann.entersDraw(tomorrow, anyIn(""))).isInstanceOf(Outcome.Changed.class);
        ben.entersDraw(tomorrow, anyIn(""));

        campus.draws();

        assertThat(campus.open(ann)).extracting(Reservation::slot).doesNotContain(tomorrow);
        assertThat(campus.open(ben)).extracting(Reservation::slot).containsExactly(tomorrow);
    }

    @Test
    void trialFindsReservationsBeyondTheLimit() {
        var past = new Campus();
        Reservation first = accepted(past.ann.reserves(DESK, campus.from("09:00", "12:00")));
        Reservation second = accepted(past.ann.reserves(DESK, campus.from("14:00", "16:00")));
        var trial = new RuleTrial(campus.library.state);

        assertThat(trial.replay(first)).isEmpty();
        assertThat(trial.replay(second)).map(Outcome.Rejected::refusal).contains(OPEN_TOO_LONG);
    }
}
