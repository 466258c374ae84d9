package dlsms.core.rules.draw;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.RecordCodec;
import dlsms.core.codec.Request;
import dlsms.core.lot.SeededOrder;
import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.CommandGenerator;
import dlsms.core.rules.DailyDrawGenerator;
import dlsms.core.rules.Library;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Checks that the search finds a seat whenever one fits, and that the daily draw is fair. */
public class DailyDrawProperties {

    /** The event causes that these properties must cover. */
    public static final Set<Cause> CAUSES = EnumSet.range(Cause.WAIT_EXPIRED, Cause.DRAW_COUNTED);

    private static final int STEPS = 300;

    private static Library library(List<LibraryCommand> setup) {
        var library = new Library(Policy.DEFAULT);
        setup.forEach(library::does);
        return library;
    }

    /** Generates commands, and lets {@code step} apply each. */
    private static Library walk(long seed, BiConsumer<Library, Request> step) {
        var generator = new DailyDrawGenerator(new Random(seed));
        Library library = library(generator.setup());
        for (int count = 0; count < STEPS; count++) {
            CommandGenerator.GeneratedCommand next = generator.next(library.state, library.now());
            library.later(next.delay());
            step.accept(library, new Request("", next.actor(), next.command()));
        }
        return library;
    }

    @Property(tries = 60)
    void anySeatSucceedsExactlyIfReservingAMatchingSeatWould(@ForAll long seed) {
        walk(seed, (library, request) -> {
            if (!(request.command() instanceof LibraryCommand.ReserveAny any && any.together() == 1)) {
                library.does(request.actor(), request.command());
                return;
            }
            List<SeatId> possible = reservable(library, request.actor(), any.criteria());
            switch (library.does(request.actor(), any)) {
                case Outcome.ReservedSeveral(List<Reservation> made) ->
                    assertThat(possible).contains(made.getFirst().seat());
                case Outcome.Rejected why when why.refusal() == Refusal.AREA_UNKNOWN -> {} // staff have emptied an area
                case Outcome other ->
                    assertThat(possible).as("%s: %s", any, other).isEmpty();
            }
        });
    }

    /** Tries each matching seat without the index. */
    private static List<SeatId> reservable(Library library, Actor actor, SeatCriteria wish) {
        var rules = new LibraryRules(Policy.DEFAULT);
        return library.state.seats().stream()
                .filter(seat -> wish.preferences().stream()
                        .anyMatch(each -> each.seat()
                                .map(seat.id()::equals)
                                .orElse(each.place().contains(seat)
                                        && (seat.power() || each.features().isEmpty()))))
                .map(Seat::id)
                .filter(seat -> rules.decide(
                                        library.state,
                                        actor,
                                        library.now(),
                                        new LibraryCommand.ReserveSeveral(
                                                wish.user(), List.of(new LibraryCommand.SeatTime(seat, wish.slot()))))
                                .outcome()
                        instanceof Outcome.ReservedSeveral)
                .toList();
    }

    /** A restart empties all caches, so this also shows that no decision depends on them. */
    @Property(tries = 15)
    void restartedNodeDecidesTheSame(@ForAll long seed) {
        walk(seed, (library, request) -> {
            Library restarted = library.restarted(Policy.DEFAULT);
            library.events.clear();
            assertThat(CommandCodec.decode(CommandCodec.encode(request))).isEqualTo(request);

            assertThat(restarted.does(request.actor(), request.command()))
                    .isEqualTo(library.does(request.actor(), request.command()));

            assertThat(restarted.events).isEqualTo(library.events);
            assertThat(restarted.state.hash()).isEqualTo(library.state.hash());
            assertThat(restarted.state.draws().nextDueTime())
                    .isEqualTo(library.state.draws().nextDueTime());
            changes(library)
                    .map(LibraryEvent.Changed::record)
                    .forEach(record -> assertThat(RecordCodec.decode(RecordCodec.encodeAny(record)))
                            .isEqualTo(record));
        });
    }

    @Property(tries = 30)
    void resultDoesNotDependOnWhenUsersEnter(@ForAll long seed) {
        var dice = new Random(seed);
        var generator = new DailyDrawGenerator(dice);
        List<SeatCriteria> wishes = IntStream.rangeClosed(1, dice.nextInt(2, 2 * DailyDraw.BATCH_ENTRIES_MAX))
                .mapToObj(user -> generator.criteria(new UserId(user), onDay(1)))
                .toList();

        Library one = drawnAfterShuffling(wishes, seed, dice);
        Library other = drawnAfterShuffling(wishes, seed, dice);

        assertThat(one.reservations()).isNotEmpty().isEqualTo(other.reservations());
        assertThat(one.waitlist())
                .hasSize(wishes.size() - one.reservations().size())
                .isEqualTo(other.waitlist());
    }

    @Example
    void partyAtTheEndOfABatchWinsOnlyOneRoom() {
        int partySize = 6;
        int parties = 20;
        var campus = new Campus();
        for (int room = 1; room <= 2 * parties; room++) {
            campus.addSeat("Main", "Rooms");
            campus.changes(
                    new SeatId(campus.library.state.lastIds().seat()),
                    SeatChanges.equipped(SeatFeature.GROUP_ROOM, partySize));
        }
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        List<Student> users = IntStream.range(0, parties * partySize)
                .mapToObj(i -> campus.library.does(new LibraryCommand.Register("P" + i, "P" + i, "hash", Role.STUDENT)))
                .map(outcome -> new Student(
                        campus.library, ((Outcome.Registered) outcome).user().id()))
                .toList();
        for (int i = 0; i < users.size(); i++) {
            Student nextInRing = users.get(i - i % partySize + (i + 1) % partySize);
            SeatCriteria criteria =
                    users.get(i).criteria(campus.from("2026-03-03 09:00", "12:00"), Campus.anyIn("Rooms"));
            users.get(i).does(new DrawCommand.EnterDraw(criteria.with(Student.party(0, nextInRing)), List.of()));
        }

        draw(campus.library, new Random(1));

        assertThat(campus.library.reservations()).hasSize(parties);
    }

    @Example
    void oneCommandDecidesAHundredEntries() {
        int users = 250;
        Library library = library(DailyDrawGenerator.setup(users, 20));
        for (int user = 1; user <= users; user++) {
            new Student(library, new UserId(user)).entersDraw(onDay(1), Campus.anyIn(""));
        }
        library.waitUntil(library.state.draws().nextDueTime().orElseThrow());
        library.does(new DrawCommand.ServeDraw(1));
        assertThat(users - library.state.draws().size()).isEqualTo(100);
    }

    private static Library drawnAfterShuffling(List<SeatCriteria> wishes, long seed, Random dice) {
        Library library = library(DailyDrawGenerator.setup(wishes.size(), 20));
        var entries = new ArrayList<>(wishes);
        entries.addAll(wishes.subList(0, dice.nextInt(wishes.size()))); // entering twice doesn't help either
        Collections.shuffle(entries, dice);
        for (SeatCriteria wish : entries) {
            library.later(Duration.ofSeconds(dice.nextInt(40)));
            library.does(new DrawCommand.EnterDraw(wish, List.of()));
        }
        draw(library, new Random(seed));
        return library;
    }

    /** With seats for one user in n, chance alone would leave some users without a seat after n days. */
    @Property(tries = 30)
    void losersComeFirstSoThatEverybodyWinsInTurn(@ForAll long seed) {
        var dice = new Random(seed);
        int seats = dice.nextInt(1, 80);
        int days = dice.nextInt(2, 5);
        Library library = library(DailyDrawGenerator.setup(seats * days, seats));

        for (int day = 1; day <= days; day++) {
            for (int user = 1; user <= seats * days; user++) {
                new Student(library, new UserId(user)).entersDraw(onDay(day), Campus.anyIn(""));
            }
            draw(library, dice);
        }

        assertThat(library.reservations())
                .extracting(Reservation::user)
                .hasSize(seats * days)
                .doesNotHaveDuplicates();
    }

    @Example
    void everyOrderOfThreeEqualUsersIsEquallyLikely() {
        Map<List<Integer>, Long> orders = new Random(1)
                .longs(60_000)
                .mapToObj(seed -> SeededOrder.first(3, seed, List.of(1, 2, 3), id -> id, id -> 0))
                .collect(Collectors.groupingBy(order -> order, Collectors.counting()));

        assertThat(orders.values()).hasSize(6).allMatch(count -> Math.abs(count - 10_000) < 400);
    }

    @Example
    void randomWalksCoverEveryCause() {
        assertThat(LongStream.range(0, 60)
                        .mapToObj(seed ->
                                walk(seed, (library, request) -> library.does(request.actor(), request.command())))
                        .flatMap(DailyDrawProperties::changes)
                        .map(LibraryEvent.Changed::cause)
                        .distinct())
                .containsAll(CAUSES);
    }

    private static Stream<LibraryEvent.Changed> changes(Library library) {
        return library.events.stream().flatMap(event -> event.recordChange().stream());
    }

    private static void draw(Library library, Random seeds) {
        library.waitUntil(library.state.draws().nextDueTime().orElseThrow());
        while (library.state.draws().isDue(library.now())) {
            library.does(new DrawCommand.ServeDraw(seeds.nextLong()));
        }
    }

    private static Slot onDay(int day) {
        return Library.hours(24 * day + 1, 24 * day + 5);
    }
}
