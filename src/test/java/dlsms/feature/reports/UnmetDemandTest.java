package dlsms.feature.reports;

import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.minutes;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.LocalDays;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.DayTotals;
import dlsms.core.model.Scope;
import dlsms.core.model.UnmetRequest;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.Slot;
import dlsms.feature.reports.BranchReport.Hour;
import java.time.DayOfWeek;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The times count from a Monday at 08:00. */
class UnmetDemandTest {

    private static final LocalDays DAYS = LocalDays.of(ZoneOffsets.UTC);

    private static UnmetDemand demandOf(Stream<Slot> periods) {
        var totals = new DayTotals.Accumulator();
        periods.map(period -> UnmetRequest.of(period, DAYS))
                .forEach(request -> totals.tallyFor(new Scope("Main", "Hall"))
                        .add(request.day(), Figure.UNMET_REQUESTS, request.key(), 1));
        return UnmetDemand.of("Hall", totals.toList(), DAYS);
    }

    /** Returns two hours on each of several days, and a number of other requests for the first of them. */
    private static Stream<Slot> daily(int days, int further) {
        return IntStream.range(-further, days).map(day -> 24 * Math.max(day, 0)).mapToObj(at -> hours(at, at + 2));
    }

    @Test
    void rarePeakDoesNotDetermineTheAdditionalSeats() {
        assertThat(demandOf(daily(27, 3)))
                .extracting(UnmetDemand::requests, UnmetDemand::peak, UnmetDemand::additionalSeats)
                .containsExactly(30, 4, 1);
        assertThat(demandOf(daily(26, 3)).additionalSeats()).isEqualTo(2);
    }

    @Test
    void seatServesOneRequestAfterAnotherAlsoAcrossMidnight() {
        assertThat(demandOf(Stream.of(hours(0, 2), hours(2, 17), hours(17, 18))).peak())
                .isOne();
        assertThat(demandOf(Stream.of(hours(15, 18), hours(17, 19))).peak()).isEqualTo(2);
    }

    @Test
    void requestCountsInEachHourThatItCovers() {
        assertThat(demandOf(Stream.of(minutes(950, 970))).requestsByHour())
                .containsOnlyKeys(new Hour(DayOfWeek.MONDAY, 23), new Hour(DayOfWeek.TUESDAY, 0));
    }
}
