package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests weekly limits. Weeks run from Monday to Sunday, and {@link Library#MORNING} is on a Monday. */
class WeekRulesTest {

    private static final int DAY = 24;

    private final Library library = Library.open();

    private void rule(BookingRule rule, int value) {
        library.does(new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(rule, value))));
    }

    private Outcome reserve(Slot slot) {
        return library.does(student(1), new LibraryCommand.Reserve(new UserId(1), new SeatId(1), slot));
    }

    private void use(Slot slot) {
        var made = (Outcome.Reserved) reserve(slot);
        library.waitUntil(slot.start());
        library.checkIn(made.reservation());
        library.waitUntil(slot.end());
        library.tick();
    }

    @Test
    void usageEarlierInTheWeekCountsTowardsTheLimit() {
        rule(BookingRule.WEEK_MINUTES_MAX, 300);
        use(hours(0, 2));
        use(hours(DAY, DAY + 2));
        library.later(Duration.ofDays(2)); // the first reservation has left memory by now
        library.tick();
        Slot thursday = hours(3 * DAY + 4, 3 * DAY + 6);
        assertThat(reserve(thursday))
                .isEqualTo(Refusal.WEEK_TOO_LONG
                        .rejected(300)
                        .retryableFrom(hours(7 * DAY - 8, 0).start()));
        assertThat(reserve(hours(3 * DAY + 4, 3 * DAY + 5))).isInstanceOf(Outcome.Reserved.class);
        assertThat(reserve(hours(7 * DAY, 7 * DAY + 5)))
                .as("the next week has its own")
                .isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void pastAndFutureReservationsBothCountTowardsTheLimit() {
        rule(BookingRule.WEEK_RESERVATIONS_MAX, 2);
        use(hours(0, 1));
        assertThat(reserve(hours(DAY, DAY + 1))).isInstanceOf(Outcome.Reserved.class);
        assertThat(reserve(hours(2 * DAY, 2 * DAY + 1)))
                .isEqualTo(Refusal.WEEK_HAS_ENOUGH
                        .rejected(2)
                        .retryableFrom(hours(7 * DAY - 8, 0).start()));
        assertThat(library.reserve(1, 1, hours(2 * DAY, 2 * DAY + 1)))
                .as("by staff")
                .isInstanceOf(Outcome.Reserved.class);
    }
}
