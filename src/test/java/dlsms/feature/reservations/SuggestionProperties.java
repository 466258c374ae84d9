package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.LibraryRules;
import dlsms.service.DryRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Compares the suggestions with an exhaustive search, under each preset, and takes one of them. */
class SuggestionProperties {

    private static final LibraryRules RULES = new LibraryRules(Policy.DEFAULT);
    private static final int ROUNDS = 12;
    private static final int STUDENTS = 5;
    private static final int DAY_MINUTES = 24 * 60;

    @Provide
    Arbitrary<Path> presets() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("docs/using/rules"))) {
            return Arbitraries.of(files.sorted().toList());
        }
    }

    @Provide
    Arbitrary<Long> seeds() {
        return Arbitraries.longs().dontShrink();
    }

    @Property(tries = 120)
    void suggestionsAreAcceptedAndNoneIsMissing(@ForAll("presets") Path preset, @ForAll("seeds") long seed)
            throws IOException {
        var campus = new Campus();
        campus.sets(Files.readString(preset));
        var run = new Run(campus, new Random(seed));
        for (int round = 0; round < ROUNDS; round++) {
            run.playRound();
        }
    }

    private record Run(Campus campus, Random dice) {

        void playRound() {
            Library library = campus.library;
            campus.waitsUntil(library.now().plus(Duration.ofMinutes(dice.nextInt(3) * dice.nextInt(20))));
            var user = new UserId(dice.nextInt(1, STUDENTS + 1));
            Instant hour = library.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(dice.nextInt(1, 30)));
            Instant start = dice.nextInt(3) == 0 ? library.now() : hour;
            var period =
                    new Slot(start, start.truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(dice.nextInt(1, 5))));
            takeAnArea(user, period).ifPresent(reservation -> {
                library.checkIn(reservation);
                takeALaterEnd(reservation);
            });
        }

        private Optional<Reservation> takeAnArea(UserId user, Slot period) {
            var branch = new SeatPreference(Optional.empty(), new Scope("Main", ""), List.of(), Optional.empty());
            var criteria = new SeatCriteria(user, period, List.of(branch), PartyRequest.ALONE);
            List<PossibleAreas.Area> areas = new PossibleAreas(trialsFor(user)).areas(criteria, 1, Optional.empty());

            List<String> areasOfAcceptedSeats = campus.library.state.seats().stream()
                    .filter(seat -> seat.branch().equals("Main"))
                    .filter(seat -> isAccepted(user, new LibraryCommand.Reserve(user, seat.id(), period)))
                    .map(Seat::area)
                    .toList();
            assertThat(areas.stream()
                            .flatMap(area -> Stream.generate(area::name).limit(area.freeCount())))
                    .containsExactlyInAnyOrderElementsOf(areasOfAcceptedSeats);
            if (areas.isEmpty()) {
                return Optional.empty();
            }
            var area = new Scope("Main", areas.get(dice.nextInt(areas.size())).name());
            var command = new LibraryCommand.ReserveAny(criteria.with(List.of(branch.withPlace(area))), 1, false);
            Outcome outcome = campus.library.does(actor(user), command);
            assertThat(outcome).isInstanceOf(Outcome.ReservedSeveral.class);
            return Optional.of(
                    ((Outcome.ReservedSeveral) outcome).reservations().getFirst());
        }

        private void takeALaterEnd(Reservation reservation) {
            UserId user = reservation.user();
            PossibleEnds.Ends ends = new PossibleEnds(trialsFor(user)).laterEnds(List.of(reservation));

            Optional<Instant> latest = IntStream.range(0, DAY_MINUTES)
                    .mapToObj(minutes -> reservation.slot().end().plus(Duration.ofMinutes(DAY_MINUTES - minutes)))
                    .filter(end -> isAccepted(user, new LibraryCommand.ChangeEnd(reservation.id(), end)))
                    .findFirst();
            assertThat(ends.times().reversed().stream().findFirst()).isEqualTo(latest);
            if (latest.isPresent()) {
                Instant end =
                        ends.times().get(dice.nextInt(Math.min(8, ends.times().size())));
                assertThat(campus.library.does(actor(user), new LibraryCommand.ChangeEnd(reservation.id(), end)))
                        .isInstanceOf(Outcome.Changed.class);
            }
        }

        private boolean isAccepted(UserId user, LibraryCommand command) {
            return DryRun.of(RULES, campus.library.state, actor(user), campus.library.now(), command)
                    .isAcceptedWithPresence();
        }

        private Trials trialsFor(UserId user) {
            var reader = new Trials.Reader() {
                @Override
                public <R> R read(Function<LibraryState, R> query) {
                    return query.apply(campus.library.state);
                }
            };
            return new Trials(reader, RULES, actor(user), campus.library.now());
        }

        private static Actor actor(UserId user) {
            return Library.student(user.value());
        }
    }
}
