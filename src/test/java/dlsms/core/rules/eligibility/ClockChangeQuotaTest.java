package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.TimeQuota;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.rules.Campus;
import dlsms.core.rules.LibraryRules;
import dlsms.feature.settings.TimeZones;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks quotas on the Sundays on which the clocks change. All times are in UTC. */
class ClockChangeQuotaTest {

    /** The times are the local day's start and 30 minutes later, and the last 20 minutes of that day. */
    @ParameterizedTest
    @CsvSource({
        "Europe/Berlin,    2026-10-24 22:00, 22:30, 2026-10-25 22:40, 23:00", // 25 hours
        "Antarctica/Troll, 2026-10-24 22:00, 22:30, 2026-10-25 23:40, 00:00", // 26 hours
        "Europe/Berlin,    2026-03-28 23:00, 23:30, 2026-03-29 21:40, 22:00" // 23 hours
    })
    void firstStayOfTheDayCountsUntilTheDayEnds(String zone, String start, String end, String late, String midnight) {
        Campus campus = withZone(new Campus(), zone);
        campus.sets("{day_minutes_max: 45, week_minutes_max: 60}");
        campus.waitsUntil(start);
        campus.uses(campus.ann, DESK, campus.from(start, end));
        campus.waitsUntil(late);

        refused(Refusal.DAY_TOO_LONG, campus.ann.reserves(DESK, campus.from(late, midnight)));
        assertThat(minutesLeft(campus)).containsExactly(15, 30);

        campus.waitsUntil(campus.from(late, midnight).end());
        assertThat(minutesLeft(campus)).containsExactly(45, 60);
    }

    @Test
    void firstStayOfALongDayCountsAsAReservation() {
        Campus campus = lateOnALongDay(new Campus());

        refused(Refusal.DAY_HAS_ENOUGH, campus.ann.reserves(DESK, campus.from("22:40", "23:00")));
    }

    @Test
    void levelSixForgetsAStayAfter24Hours() {
        Campus campus = lateOnALongDay(new Campus(Level.SIX));

        accepted(campus.ann.reserves(DESK, campus.from("22:40", "23:00")));
    }

    private static Campus lateOnALongDay(Campus campus) {
        withZone(campus, "Europe/Berlin").sets("{day_reservations_max: 1}");
        campus.waitsUntil("2026-10-24 22:00");
        campus.uses(campus.ann, DESK, campus.from("22:00", "22:30"));
        campus.waitsUntil("2026-10-25 22:40");
        return campus;
    }

    private static Campus withZone(Campus campus, String zone) {
        var hours = new LibraryCommand.UsualHours(TimeZones.offsetTable(zone, campus.library.now()), new TreeMap<>());
        campus.library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL, Optional.of(hours), new TreeMap<>(), new TreeSet<>(), false));
        return campus;
    }

    /** Returns what the page shows as left of the day's and the week's quota. */
    private static List<Integer> minutesLeft(Campus campus) {
        LibraryState state = campus.library.state;
        return LibraryRules.timeQuotas(
                        state,
                        state.user(campus.ann.id()).orElseThrow(),
                        state.seat(DESK).orElseThrow(),
                        campus.library.now())
                .stream()
                .map(TimeQuota::minutesLeft)
                .toList();
    }
}
