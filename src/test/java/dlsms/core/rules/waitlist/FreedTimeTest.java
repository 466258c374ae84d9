package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import dlsms.core.rules.context.RuleContext;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks which time an event frees. The clock starts at 08:00. */
class FreedTimeTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;

    @Test
    void shorteningFreesTheCutOffPartAndReexaminesTheWholeSlot() {
        Reservation reservation = accepted(ann.reserves(DESK, campus.from("10:00", "14:00")));
        ann.changesEnd(reservation, campus.at("12:00"));

        assertThat(freedBy(Cause.SHORTENED))
                .extracting(FreedTime::source, FreedTime::slot, FreedTime::searchedSlot, FreedTime::previousHolder)
                .containsExactly(tuple(
                        FreedTime.Source.RESERVATION_GIVEN_UP,
                        campus.from("12:00", "14:00"),
                        reservation.slot(),
                        Optional.of(ann.id())));
    }

    @Test
    void reservingAndExtendingFreeNothing() {
        ann.changesEnd(accepted(ann.reserves(DESK, campus.from("10:00", "12:00"))), campus.at("14:00"));

        assertThat(freedBy(Cause.RESERVED)).isEmpty();
        assertThat(freedBy(Cause.EXTENDED)).isEmpty();
    }

    @Test
    void reservationThatEndsOnTimeIsNotOfferedToEntriesWithoutAPeriod() {
        campus.uses(ann, DESK, campus.from("10:00", "12:00"));

        assertThat(freedBy(Cause.COMPLETED)).singleElement().satisfies(freed -> {
            assertThat(freed.source()).isEqualTo(FreedTime.Source.RESERVATION_OVER);
            assertThat(freed.isOfferedWithoutPeriod()).isFalse();
        });
    }

    @Test
    void reopeningFreesTheTimeUntilTheNextReservation() {
        accepted(ann.reserves(DESK, campus.from("10:00", "12:00")));
        Seat open = campus.library.state.seat(DESK).orElseThrow();
        Seat closed = Library.maintenance(true).applyTo(open);

        assertThat(FreedTime.of(context(), LibraryEvent.Changed.updated(Cause.SEAT_CHANGED, closed, open)))
                .extracting(FreedTime::source, FreedTime::slot)
                .containsExactly(tuple(FreedTime.Source.SEAT_REOPENED, campus.from("08:00", "10:00")));
    }

    private List<FreedTime> freedBy(Cause cause) {
        LibraryEvent.Changed event = campus.library.events.stream()
                .flatMap(each -> each.recordChange().stream())
                .filter(each -> each.cause() == cause)
                .findFirst()
                .orElseThrow();
        return FreedTime.of(context(), event);
    }

    private RuleContext context() {
        return new RuleContext(campus.library.state, Actor.SYSTEM, campus.library.now());
    }
}
