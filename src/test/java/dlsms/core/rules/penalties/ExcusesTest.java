package dlsms.core.rules.penalties;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.Reservation;
import dlsms.core.rules.Campus;
import dlsms.core.rules.context.Interruptions;
import dlsms.core.rules.context.RuleContext;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the table of excuses, and that all reasons which apply are returned. The clock starts at 08:00. */
class ExcusesTest {

    private final Campus campus = new Campus();

    @Test
    void eachConsequenceHasItsExcuses() {
        assertThat(Stream.of(Consequence.values()).map(consequence -> consequence + ": " + waiving(consequence)))
                .containsExactly(
                        "NO_SHOW: [INTERRUPTED, SCREENS_OFFLINE, SEAT_REPORTED, CONFIRMED_LATE,"
                                + " CHECK_IN_TIME_SHORTENED]",
                        "LATE_RETURN: [INTERRUPTED, SCREENS_OFFLINE, SEAT_REPORTED, OWN_SEAT_REPORT, LEFT_TO_GUESTS,"
                                + " NO_CHECK_IN_NEEDED, CHECK_IN_WAIVED]",
                        "LATE_CANCELLATION: [INTERRUPTED, SCREENS_OFFLINE, SEAT_REPORTED, PENDING, CONFIRMED_LATE]",
                        "CANCELLATION_DEADLINE: [INTERRUPTED, SEAT_REPORTED, PENDING,"
                                + " MADE_AFTER_CANCELLATION_DEADLINE]",
                        "QUOTA: [INTERRUPTED]",
                        "DRAW_PRIORITY: [INTERRUPTED, CANCELLED_BY_LIBRARY, NOT_APPROVED, CHECK_IN_IMPOSSIBLE,"
                                + " RELEASED_BY_MISTAKE]",
                        "WAITLIST_POSITION: [OFFER_WITHDRAWN, OFFER_WITHOUT_DEADLINE]");
    }

    @Test
    void eachConsequenceGetsTheReasonsThatWaiveIt() {
        campus.sets("{cancel_before_minutes: 60}");
        Reservation madeLate = accepted(campus.ann.reserves(DESK, campus.from("08:30", "12:00")));
        var context = new RuleContext(campus.library.state, Actor.SYSTEM, campus.library.now());
        Excuses excuses = Excuses.of(context, Interruptions.afterDisplacement(madeLate, madeLate));

        assertThat(excuses.reasonsToWaive(Consequence.CANCELLATION_DEADLINE))
                .containsExactly(Excuse.INTERRUPTED, Excuse.MADE_AFTER_CANCELLATION_DEADLINE);
        assertThat(excuses.reasonsToWaive(Consequence.NO_SHOW)).containsExactly(Excuse.INTERRUPTED);
        assertThat(Excuses.of(context, madeLate).reasonsToWaive(Consequence.NO_SHOW))
                .isEmpty();
    }

    private static List<Excuse> waiving(Consequence consequence) {
        return Stream.of(Excuse.values())
                .filter(excuse -> excuse.waives(consequence))
                .toList();
    }
}
