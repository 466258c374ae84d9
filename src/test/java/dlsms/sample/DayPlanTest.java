package dlsms.sample;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.sample.Visit.Outcome;
import dlsms.sample.Visit.SampleSeat;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the visits of a generated sample history that includes a daylight saving time change. */
class DayPlanTest {

    private static final LocalDate MONDAY = LocalDate.of(2027, 3, 8);
    private static final LocalDate LAST = MONDAY.plusDays(SampleLibrary.HISTORY_DAYS);
    private static final List<SampleSeat> PLACES = places();
    private static final List<Visit> VISITS =
            DayPlan.planVisits(PLACES, MONDAY, LAST).toList();

    private static List<SampleSeat> places() {
        List<SampleSeat> places = new ArrayList<>();
        for (Room room : Rooms.ALL) {
            new FloorPlan(room).parseDesks().forEach(desk -> places.add(new SampleSeat(room, desk, places.size() + 1)));
        }
        return places;
    }

    @Test
    void firstRoomHasBothOccupiedAndFreeSeatsDuringTheDay() {
        List<Visit> first = VISITS.stream()
                .filter(visit -> visit.place().room() == Rooms.FIRST_ROOM)
                .toList();
        Stream<Instant> moments = Stream.iterate(
                        at(MONDAY, 12), at(LAST, 12)::isAfter, time -> time.plus(Duration.ofMinutes(15)))
                .filter(time -> time.atZone(DayPlan.ZONE).getHour() >= 11
                        && time.atZone(DayPlan.ZONE).getHour() < 17);

        assertThat(moments)
                .allSatisfy(moment ->
                        assertThat(seated(first, moment)).as("%s", moment).isBetween(10L, 50L));
    }

    @Test
    void atNightOnlyTheLawLibraryHasAFewVisitors() {
        List<Visit> law = VISITS.stream()
                .filter(visit -> visit.place().room().building() == Rooms.LAW_LIBRARY)
                .toList();

        assertThat(MONDAY.plusDays(1).datesUntil(LAST).map(day -> at(day, 3)))
                .allSatisfy(night -> assertThat(seated(VISITS, night))
                        .isEqualTo(seated(law, night))
                        .isLessThan(10))
                .anyMatch(night -> seated(law, night) > 0);
    }

    @Test
    void noonIsBusyWeekendsAreQuietAndSomeVisitsAreNoShows() {
        long noon = seated(VISITS, at(MONDAY.plusDays(1), 13));

        assertThat(noon).isGreaterThan(PLACES.size() * 2L / 3);
        assertThat(seated(VISITS, at(MONDAY.plusDays(1), 21))).isLessThan(noon / 2);
        assertThat(seated(VISITS, at(MONDAY.plusDays(5), 13))).isBetween(noon / 3, noon * 3 / 4);
        assertThat(VISITS.stream().filter(visit -> visit.outcome() == Outcome.NO_SHOW))
                .hasSizeBetween(VISITS.size() / 25, VISITS.size() / 8);
    }

    @Test
    void visitsFitInOneImportAndFallWithinOpeningHours() {
        assertThat(VISITS.size()).isLessThan(30_000);
        assertThat(VISITS.stream()
                        .flatMap(visit -> Stream.of(visit.start(), visit.end().minusSeconds(1))
                                .filter(time -> !visit.place()
                                        .room()
                                        .building()
                                        .isOpen(LocalDateTime.ofInstant(time, DayPlan.ZONE)))))
                .isEmpty();
        var bySeat = VISITS.stream()
                .filter(Visit::showsUp)
                .sorted(Comparator.comparing(Visit::start))
                .collect(Collectors.groupingBy(visit -> visit.place().seat()));
        assertThat(bySeat.values())
                .noneMatch(visits -> IntStream.range(1, visits.size())
                        .anyMatch(at -> visits.get(at)
                                .start()
                                .isBefore(visits.get(at - 1).end())));
    }

    private static long seated(List<Visit> visits, Instant moment) {
        return visits.stream()
                .filter(visit -> visit.showsUp()
                        && !visit.outcomeAt().isAfter(moment)
                        && visit.end().isAfter(moment))
                .count();
    }

    private static Instant at(LocalDate day, int hour) {
        return day.atTime(hour, 0).atZone(DayPlan.ZONE).toInstant();
    }
}
