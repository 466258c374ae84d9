package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Compares the ends of walk-ins, longer stays and moves with a search of every minute, and takes one of them. */
@Tier.All
class PossibleEndsProperties {

    private static final int ROUNDS = 4;
    private static final int DAY_MINUTES = 24 * 60;

    @Provide
    Arbitrary<Path> ruleFiles() throws IOException {
        return RandomCampus.ruleFiles();
    }

    @Provide
    Arbitrary<Long> seeds() {
        return Arbitraries.longs().dontShrink();
    }

    @Property(tries = 60)
    void everyEndIsAcceptedAndTheLastIsTheLatest(@ForAll("ruleFiles") Path rules, @ForAll("seeds") long seed)
            throws IOException {
        var random = RandomCampus.of(new Campus(), rules, seed);
        for (int round = 0; round < ROUNDS; round++) {
            playRound(random);
        }
    }

    private static void playRound(RandomCampus random) {
        Campus campus = random.campus();
        campus.waitsUntil(random.now().plusSeconds(random.dice().nextInt(1_800)));
        var user = new UserId(random.dice().nextInt(1, 4));
        SeatId seat = anySeat(random);
        // Somebody else comes later, and the user has used a part of tomorrow's quotas.
        campus.library.reserve(5, seat.value(), anyPeriod(random, 6));
        campus.library.reserve(user.value(), anySeat(random).value(), anyPeriod(random, 30));
        var possible = new PossibleEnds(random.trialsFor(user));

        check(
                random,
                user,
                possible.walkInEnds(seat),
                random.now(),
                end -> new LibraryCommand.SitDown(user, seat, end));

        List<Reservation> open = random.state().reservationsOf(user).stream()
                .filter(each -> each.status().isOpen())
                .toList();
        if (open.isEmpty()) {
            return;
        }
        Reservation own = random.pick(open);
        if (random.dice().nextBoolean()) {
            check(
                    random,
                    user,
                    possible.laterEnds(List.of(own)),
                    own.slot().end(),
                    end -> new LibraryCommand.ChangeEnd(own.id(), end));
        } else {
            Instant start = anyPeriod(random, 30).start();
            check(
                    random,
                    user,
                    possible.endsAfterMove(own, seat, start),
                    start,
                    end -> new LibraryCommand.Move(
                            own.id(), seat, Optional.empty(), Optional.of(new Slot(start, end))));
        }
    }

    private static void check(
            RandomCampus random,
            UserId user,
            PossibleEnds.Ends ends,
            Instant after,
            Function<Instant, LibraryCommand> take) {
        Optional<Instant> latest = IntStream.range(0, DAY_MINUTES)
                .mapToObj(early -> after.truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofMinutes(DAY_MINUTES - early)))
                .filter(end -> random.accepts(user, take.apply(end)))
                .findFirst();
        assertThat(ends.times().reversed().stream().findFirst())
                .as("%s", take.apply(after))
                .isEqualTo(latest);
        assertThat(ends.times()).isSorted().allMatch(end -> random.accepts(user, take.apply(end)));
        assertThat(ends.refusal().isPresent()).isEqualTo(latest.isEmpty());
        if (latest.isPresent()) {
            Instant end = random.pick(ends.times().stream().limit(8).toList());
            Outcome outcome = random.campus().library.does(Library.student(user.value()), take.apply(end));
            if (outcome instanceof Outcome.Rejected rejected) {
                assertThat(rejected.refusal().name()).isIn("NETWORK_NEEDED", "CODE_NEEDED", "DESK_NEEDED");
            }
        }
    }

    private static SeatId anySeat(RandomCampus random) {
        return random.pick(random.state().seats().stream().map(Seat::id).toList());
    }

    private static Slot anyPeriod(RandomCampus random, int hoursAheadMax) {
        Instant start = random.now()
                .truncatedTo(ChronoUnit.HOURS)
                .plus(Duration.ofMinutes(60 + 30L * random.dice().nextInt(2 * hoursAheadMax)));
        return new Slot(start, start.plus(Duration.ofHours(random.dice().nextInt(1, 3))));
    }
}
