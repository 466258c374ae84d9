package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.Offer;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that a seat is offered when its closure ends. The clock starts at 08:00. */
class ClosureEndTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;

    @Test
    void restOfThePeriodIsOffered() {
        closeDesk("08:00", "10:00");
        ann.waitsFor(DESK, campus.from("09:00", "12:00"));
        assertThat(campus.library.state.nextDeadline()).contains(campus.at("10:00"));

        campus.waitsUntil("10:00");

        assertThat(offeredSlot()).contains(campus.from("10:00", "12:00"));
    }

    @Test
    void entryWithoutAPeriodIsOfferedTheTimeAfterTheLastOfAdjacentClosures() {
        closeDesk("08:00", "09:00");
        closeDesk("09:00", "10:00");
        accepted(campus.ben.reserves(DESK, campus.from("13:00", "14:00")));
        waitsForAnyTime();

        campus.waitsUntil("09:00");
        campus.waitsUntil("10:00");

        assertThat(offeredSlot()).contains(campus.from("10:00", "13:00"));
    }

    @Test
    void timeThatIsShorterThanTheMinimumIsNotOffered() {
        campus.sets("{minutes_min: 60}");
        closeDesk("08:00", "10:00");
        accepted(campus.ben.reserves(DESK, campus.from("10:30", "14:00")));
        waitsForAnyTime();

        campus.waitsUntil("10:00");

        assertThat(offeredSlot()).isEmpty();
    }

    @Test
    void removedFutureClosureIsOffered() {
        closeDesk("12:00", "14:00");
        waitsForAnyTime();

        campus.changes(
                DESK, SeatChange.builder().closing(SeatDetails.Closure.NONE).build());

        assertThat(offeredSlot()).contains(campus.from("12:00", "14:00"));
    }

    @Test
    void reportAndClosureThatEndTogetherAreBothRemoved() {
        accepted(ann.reports(accepted(ann.sitsDown(DESK, campus.at("08:30")))));
        var reported = campus.library
                .state
                .seat(DESK)
                .orElseThrow()
                .details()
                .report()
                .orElseThrow()
                .period();
        campus.library.does(new LibraryCommand.ChangeSeat(
                DESK, SeatChanges.closed(reported, ""), LibraryCommand.WhenReserved.CANCEL));

        campus.waitsUntil(reported.end());
        campus.library.tick();

        assertThat(campus.library.state.seat(DESK).orElseThrow().details()).isEqualTo(SeatDetails.DEFAULT);
        assertThat(campus.causes()).containsOnlyOnce(Cause.SEAT_REPORT_ENDED, Cause.CLOSURE_ENDED);
    }

    @Test
    void openTimeThatAClosureCutsOffAReservationIsOffered() {
        accepted(campus.ben.reserves(DESK, campus.from("10:00", "18:00")));
        waitsForAnyTime();

        campus.library.does(new LibraryCommand.ChangeSeat(
                DESK, SeatChanges.closed(campus.from("11:00", "12:00"), ""), LibraryCommand.WhenReserved.CANCEL));

        assertThat(offeredSlot()).contains(campus.from("10:00", "11:00"));
    }

    private void closeDesk(String from, String until) {
        campus.changes(DESK, SeatChanges.closed(campus.from(from, until), "Repairs"));
    }

    private void waitsForAnyTime() {
        ann.does(new LibraryCommand.JoinWaitlist(ann.id(), Optional.of(DESK), "", Optional.empty()).keepingPosition());
    }

    private Optional<Slot> offeredSlot() {
        return campus.library.state.waitlistOf(ann.id()).getFirst().offer().map(Offer::slot);
    }
}
