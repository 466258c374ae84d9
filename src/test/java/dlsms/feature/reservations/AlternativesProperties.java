package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Compares the alternatives for a desk with an exhaustive search, and takes one of them. */
class AlternativesProperties {

    private static final int ROUNDS = 6;
    private static final Duration QUARTER = Duration.ofMinutes(15);

    @Provide
    Arbitrary<Path> ruleFiles() throws IOException {
        return RandomCampus.ruleFiles();
    }

    @Provide
    Arbitrary<Long> seeds() {
        return Arbitraries.longs().dontShrink();
    }

    @Property(tries = 60)
    void alternativesAreAcceptedAndNoneIsMissing(@ForAll("ruleFiles") Path rules, @ForAll("seeds") long seed)
            throws IOException {
        var random = RandomCampus.of(new Campus(), rules, seed);
        for (int round = 0; round < ROUNDS; round++) {
            random.campus().waitsUntil(random.now().plusSeconds(random.dice().nextInt(1_800)));
            Request request = anyRequest(random);
            request.letOthersReserve();
            request.check();
        }
    }

    private static Request anyRequest(RandomCampus random) {
        var dice = random.dice();
        Instant hour = random.now().truncatedTo(ChronoUnit.HOURS);
        Instant start = dice.nextInt(3) == 0
                ? random.now().truncatedTo(ChronoUnit.MINUTES)
                : hour.plus(Duration.ofHours(dice.nextInt(1, 30)));
        var period = new Slot(start, start.truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(dice.nextInt(1, 5))));
        Seat seat = random.pick(desks(random).toList());
        List<String> features = seat.features().stream().limit(dice.nextInt(3)).toList();
        return new Request(random, new UserId(dice.nextInt(1, 4)), seat.area(), features, period);
    }

    private static Stream<Seat> desks(RandomCampus random) {
        return random.state().seats().stream().filter(seat -> seat.branch().equals("Main") && !seat.isRoom());
    }

    private record Request(RandomCampus random, UserId user, String area, List<String> features, Slot period) {

        /** Staff take the start, the end or all of the period at most seats. */
        void letOthersReserve() {
            for (Seat seat : seatsHere()) {
                Instant time =
                        period.start().plus(QUARTER.multipliedBy(random.dice().nextInt(1, 10)));
                Slot taken = random.pick(
                        List.of(new Slot(period.start(), time), new Slot(time, time.plus(period.length())), period));
                if (random.dice().nextInt(8) > 0) {
                    random.campus().library.does(new LibraryCommand.Reserve(new UserId(5), seat.id(), taken));
                }
            }
        }

        void check() {
            var preference = new SeatPreference(Optional.empty(), new Scope("Main", area), features, Optional.empty());
            var criteria = new SeatCriteria(user, period, List.of(preference), PartyRequest.ALONE);
            Alternatives.Found found = Alternatives.find(
                    random.trialsFor(user), new WantedSeats(criteria, 1, Set.of(), Optional.empty(), false));

            List<Alternative> all = Stream.of(
                            found.seats().stream(),
                            found.shorter().stream(),
                            found.later().stream(),
                            found.twoSeats().stream())
                    .flatMap(each -> each)
                    .toList();
            assertThat(all.stream().flatMap(each -> each.parts().stream()).map(Alternative.Part::seat))
                    .isSubsetOf(seatsHere());
            List<LibraryCommand> commands = all.stream()
                    .filter(each -> each.condition() != Alternative.Condition.PARTY)
                    .map(this::commandFor)
                    .toList();
            assertThat(commands).allMatch(command -> random.accepts(user, command));
            if (all.stream().noneMatch(each -> each.condition() == Alternative.Condition.PARTY)) {
                checkNothingIsMissing(found);
            }
            List<LibraryCommand> reservations = commands.stream()
                    .filter(LibraryCommand.ReserveSeveral.class::isInstance)
                    .toList();
            if (!reservations.isEmpty()) {
                assertThat(random.campus().library.does(Library.student(user.value()), random.pick(reservations)))
                        .isInstanceOf(Outcome.ReservedSeveral.class);
            }
        }

        private LibraryCommand commandFor(Alternative alternative) {
            return alternative.condition() == Alternative.Condition.WALK_IN
                    ? new LibraryCommand.SitDown(user, alternative.firstSeat().id(), period.end())
                    : new LibraryCommand.ReserveSeveral(user, alternative.seatTimes(), PartyRequest.ALONE);
        }

        private void checkNothingIsMissing(Alternatives.Found found) {
            boolean hasSeat = found.seats().stream().anyMatch(each -> each.condition() == Alternative.Condition.NONE);
            assertThat(hasSeat).as("a seat for %s", period).isEqualTo(isPossibleHere(period));
            if (hasSeat) {
                return;
            }
            assertThat(found.shorter().map(each -> each.period().end()))
                    .as("an earlier end than in %s", period)
                    .isEqualTo(earlierEnds()
                            .filter(end -> isPossibleHere(new Slot(period.start(), end)))
                            .findFirst());
            laterPeriods()
                    .filter(this::isPossibleHere)
                    .findFirst()
                    .ifPresent(first -> assertThat(found.later())
                            .as("a start no later than that of %s", first)
                            .hasValueSatisfying(
                                    later -> assertThat(later.period().start()).isBeforeOrEqualTo(first.start())));
            if (seatsHere().stream().noneMatch(this::isFree)) {
                assertThat(found.twoSeats().isPresent())
                        .as("two seats for %s", period)
                        .isEqualTo(earlierEnds()
                                .filter(change -> !change.plus(QUARTER).isAfter(period.end()))
                                .anyMatch(this::canChangeSeatsAt));
            }
            found.twoSeats().ifPresent(two -> assertThat(two.period()).isEqualTo(period));
            assertThat(found.areas().stream()
                            .flatMap(other -> Stream.generate(other::name).limit(other.freeCount())))
                    .as("the seats elsewhere for %s", period)
                    .containsAll(matchingSeats()
                            .filter(seat -> !seat.area().equals(area) && canReserve(seat, period))
                            .map(Seat::area)
                            .toList());
            found.areas().forEach(this::checkCount);
        }

        /** An area that needs a party is suggested too, although the user alone gets none of its seats. */
        private void checkCount(Alternatives.Area other) {
            List<Seat> seats = matchingSeats()
                    .filter(seat -> seat.area().equals(other.name()))
                    .toList();
            boolean needsParty = seats.stream().anyMatch(seat -> random.needsParty(user, seat, period.start()));
            if (!needsParty) {
                assertThat(seats.stream().filter(seat -> canReserve(seat, period)))
                        .hasSize(other.freeCount());
            }
        }

        /** Returns the minutes at least a quarter of an hour after the start, latest first. */
        private Stream<Instant> earlierEnds() {
            return Stream.iterate(
                    period.end().minusSeconds(60),
                    end -> !end.isBefore(period.start().plus(QUARTER)),
                    end -> end.minusSeconds(60));
        }

        private Stream<Slot> laterPeriods() {
            Instant hour = period.start().truncatedTo(ChronoUnit.HOURS);
            return IntStream.range(0, 24 * 4)
                    .mapToObj(quarters -> hour.plus(QUARTER.multipliedBy(quarters)))
                    .filter(period.start()::isBefore)
                    .map(start -> new Slot(start, start.plus(period.length())));
        }

        private boolean canChangeSeatsAt(Instant change) {
            return seatsHere().stream()
                    .flatMap(first -> seatsHere().stream()
                            .map(second -> List.of(
                                    new LibraryCommand.SeatTime(first.id(), new Slot(period.start(), change)),
                                    new LibraryCommand.SeatTime(second.id(), new Slot(change, period.end())))))
                    .anyMatch(two ->
                            random.accepts(user, new LibraryCommand.ReserveSeveral(user, two, PartyRequest.ALONE)));
        }

        /** Whether staff could reserve the seat for the period. */
        private boolean isFree(Seat seat) {
            return random.state()
                    .findOverlapping(seat.id(), period.from(random.now()))
                    .isEmpty();
        }

        private boolean isPossibleHere(Slot slot) {
            return seatsHere().stream().anyMatch(seat -> canReserve(seat, slot));
        }

        private boolean canReserve(Seat seat, Slot slot) {
            return random.accepts(user, new LibraryCommand.Reserve(user, seat.id(), slot));
        }

        private List<Seat> seatsHere() {
            return matchingSeats().filter(seat -> seat.area().equals(area)).toList();
        }

        private Stream<Seat> matchingSeats() {
            return desks(random).filter(seat -> seat.features().containsAll(features));
        }
    }
}
