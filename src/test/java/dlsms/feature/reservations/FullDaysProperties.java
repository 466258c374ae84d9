package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import dlsms.core.rules.eligibility.Eligibility;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;

/** Fills a day of an area except for a few gaps, and compares its mark with a search of every start and end. */
class FullDaysProperties {

    private static final UserId ANN = new UserId(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** The refusals that concern neither the user's quotas and party nor a release that is still to come. */
    private static final Set<Refusal> UNSUITABLE = Set.of(
            Refusal.SEAT_TAKEN,
            Refusal.SEAT_TURNOVER,
            Refusal.SEAT_CLOSED_THEN,
            Refusal.CLOSED,
            Refusal.NOT_A_SLOT,
            Refusal.TOO_SHORT,
            Refusal.LONGER_THAN_ALLOWED,
            Refusal.LENGTH_BETWEEN_STEPS,
            Refusal.START_BETWEEN_STEPS,
            Refusal.ONLY_FOR_GROUPS,
            Refusal.NOT_FOR_GROUP,
            Refusal.ONLY_SITTING_DOWN);

    /** These don't keep anybody from sitting down. */
    private static final Set<Refusal> TOO_LATE = Set.of(Refusal.TOO_LATE_FOR_DAY, Refusal.TOO_LATE_TO_RESERVE);

    @Provide
    Arbitrary<Path> ruleFiles() throws IOException {
        return RandomCampus.ruleFiles();
    }

    @Provide
    Arbitrary<Long> seeds() {
        return Arbitraries.longs().dontShrink();
    }

    @Property(tries = 80)
    void dayIsFullIfAndOnlyIfItsLastSuitableSeatIsGone(@ForAll("ruleFiles") Path rules, @ForAll("seeds") long seed)
            throws IOException {
        var random = RandomCampus.of(new Campus(), rules, seed);
        Seat sample = random.pick(List.copyOf(random.state().seats()));
        var requirements = new SeatRequirements(
                random.dice().nextBoolean() ? sample.features() : List.of(),
                random.dice().nextInt(sample.details().people()) + 1,
                true);
        List<Seat> seats = random.state().seats().stream()
                .filter(seat -> Scope.of(seat).equals(Scope.of(sample)) && requirements.areMetBy(seat))
                .toList();
        int together = random.dice().nextInt(seats.size()) + 1;
        LocalDate date = random.today().plusDays(random.dice().nextInt(3));
        var day = new Day(random, seats, together, date);
        boolean hadRoom = day.hasStay(Duration.ofMinutes(30), day::isSuitable);
        seats.forEach(day::fill);

        var query = new FullDays.Query(Scope.of(sample), requirements, together, date, 1);
        boolean isFull = new FullDays(random.trialsFor(ANN)).find(query).contains(date);

        Statistics.collect(isFull ? "full" : hadRoom ? "has a gap" : "never possible");
        if (isFull) {
            assertThat(day.hasStay(MINUTE, (seat, stay) -> day.isAccepted(seat, stay) || day.isSuitable(seat, stay)))
                    .isFalse();
        } else if (hadRoom) {
            assertThat(day.hasStay(MINUTE, day::isSuitable)).isTrue();
        }
    }

    private record Day(RandomCampus random, List<Seat> seats, int together, LocalDate date) {

        Calendar calendar() {
            return random.state().calendars().at(seats.getFirst());
        }

        Slot period() {
            return new Slot(calendar().startOfOpeningDay(date), calendar().startOfOpeningDay(date.plusDays(1)))
                    .from(random.now().truncatedTo(ChronoUnit.MINUTES));
        }

        /** Staff reserve for anybody, including the user, whose own turnovers don't count. */
        void fill(Seat seat) {
            int gapMinutes = random.pick(List.of(0, 0, 5, 20, 45, 70, 130));
            Instant end = period().end().plus(Duration.ofHours(1));
            for (Instant start = period().start(); start.isBefore(end); ) {
                var slot = new Slot(
                        start, start.plus(Duration.ofMinutes(5L * random.dice().nextInt(12, 60))));
                slot.withoutAll(seat.details().unavailablePeriods().toList())
                        .forEach(part ->
                                random.campus().library.reserve(random.dice().nextInt(1, 6), seat.number(), part));
                start = slot.end().plus(Duration.ofMinutes(random.dice().nextInt(3) == 0 ? gapMinutes : 0));
            }
        }

        /** Tries every period in which the area is open and some seat has no reservation. */
        boolean hasStay(Duration step, BiPredicate<Seat, Slot> test) {
            Slot period = period();
            return Stream.iterate(period.start(), period::contains, start -> nextStep(start, step))
                    .flatMap(start -> Stream.iterate(nextStep(start, step), end -> nextStep(end, step))
                            .limit(Duration.ofHours(24).dividedBy(step))
                            .map(end -> new Slot(start, end).from(random.now()))
                            .takeWhile(stay -> calendar().isOpen(stay.start(), stay.end())
                                    && seats.stream()
                                                    .filter(seat -> random.state()
                                                            .findOverlapping(seat.id(), stay)
                                                            .isEmpty())
                                                    .count()
                                            >= together))
                    .anyMatch(stay ->
                            seats.stream().filter(seat -> test.test(seat, stay)).count() >= together);
        }

        private Instant nextStep(Instant time, Duration step) {
            return calendar().nextStep(time.plusSeconds(1), (int) step.toMinutes());
        }

        boolean isAccepted(Seat seat, Slot stay) {
            return random.accepts(ANN, new LibraryCommand.Reserve(ANN, seat.id(), stay))
                    || stay.start().equals(random.now())
                            && random.accepts(ANN, new LibraryCommand.SitDown(ANN, seat.id(), stay.end()));
        }

        boolean isSuitable(Seat seat, Slot stay) {
            var context = new RuleContext(random.state(), Library.student(ANN.value()), random.now()).forSlot(stay);
            return Eligibility.listRefusals(context, seat, new SeatRequest(BookingPath.RESERVE, ANN, stay)).stream()
                    .noneMatch(each -> UNSUITABLE.contains(each.refusal())
                            || TOO_LATE.contains(each.refusal()) && stay.start().isAfter(random.now()));
        }
    }
}
