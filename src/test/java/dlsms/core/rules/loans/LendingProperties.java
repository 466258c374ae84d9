package dlsms.core.rules.loans;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.RecordCodec;
import dlsms.core.codec.Request;
import dlsms.core.lot.RandomTickets;
import dlsms.core.lot.Ticket;
import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.Cause;
import dlsms.core.model.FrozenTicketList;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.AllocationCommand.Apply;
import dlsms.core.model.command.AllocationCommand.EnterNumber;
import dlsms.core.model.command.AllocationCommand.Withdraw;
import dlsms.core.model.command.LendingCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.state.LoanBook;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.LendingFixture;
import dlsms.core.rules.LendingSimulation;
import dlsms.core.rules.Library;
import dlsms.engine.hash.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Checks the invariants of loans and allocations under random commands. {@code DrawProgramTest} compares the placements
 * with those of the Python program.
 */
public class LendingProperties {

    /** The event causes that lending commands must cover. {@code LibraryProperties} covers all other causes. */
    public static final Set<Cause> CAUSES = Stream.of(
                    EnumSet.range(Cause.LOAN_PLACE_ADDED, Cause.APPLICATION_FORGOTTEN),
                    EnumSet.of(Cause.LOAN_USED, Cause.LOAN_USE_ERASED, Cause.LOAN_PERIOD_CONVERTED))
            .flatMap(Set::stream)
            .collect(Collectors.toUnmodifiableSet());

    private static final int STEPS = 300;

    @Property(tries = 100)
    void noPlaceIsLentTwiceAndNobodyIsMovedToAWorsePlace(@ForAll long seed) {
        var walk = new LendingSimulation(seed);
        Library library = walk.fixture.library;
        library.setListener(event -> event.recordChange().ifPresent(changed -> check(changed, library.state.loans())));
        for (int step = 0; step < STEPS; step++) {
            walk.step();
            walk.fixture.book().places().forEach(place -> check(library, place));
            walk.fixture.book().unarchivedAllocations().forEach(allocation -> check(library, allocation));
        }
        walk.fixture.advance(Duration.ofDays(2_000));
        assertThat(walk.fixture.book().applications()).isEmpty();
        assertThat(walk.fixture.book().loans()).allMatch(loan -> loan.key().isOut());
    }

    private static void check(LibraryEvent.Changed changed, LoanBook book) {
        if (changed.before().orElse(null) instanceof Application before
                && changed.cause() != Cause.APPLICATION_FORGOTTEN) {
            assertThat(book.applications()).as("the event begins at the state").contains(before);
            var after = (Application) changed.record();
            if (before.hasPlace()
                    && after.hasPlace()
                    && before.award().place() != after.award().place()) {
                assertThat(before.award().kept()).isFalse();
                assertThat(betterWishes(before)).contains(after.award().place());
            } else if (before.hasPlace() && !after.hasPlace()) {
                assertThat(changed.cause()).isIn(Cause.APPLICATION_LEFT, Cause.PLACE_LOST);
            }
        }
    }

    private static List<Integer> betterWishes(Application application) {
        return application.ticket().wishes().stream()
                .takeWhile(wish -> wish != application.award().place())
                .toList();
    }

    private static void check(Library library, LoanPlace place) {
        List<Loan> all = library.state.loans().loansAt(place.number()).toList();
        assertThat(all.stream().filter(loan -> loan.key().isOut())).hasSizeLessThan(2);
        var future = new Slot(library.now(), Instant.MAX);
        List<Slot> times = all.stream()
                .filter(loan -> !loan.isOver(library.now()))
                .map(loan -> future.intersection(loan.term().slot()))
                .toList();
        assertThat(place.outOfOrder() && !times.isEmpty()).isFalse();
        for (Slot time : times) {
            assertThat(times.stream().filter(time::overlaps)).hasSize(1);
            place.seat().ifPresent(seat -> {
                assertThat(library.state.seat(seat).orElseThrow().isClosedThroughout(time))
                        .isTrue();
                assertThat(library.state.findOverlapping(seat, time)).isEmpty();
            });
        }
    }

    private static void check(Library library, Allocation allocation) {
        LoanBook book = library.state.loans();
        List<Application> all = book.applications(allocation.number()).all().toList();
        allocation
                .draw()
                .freeze()
                .ifPresent(freeze -> assertThat(freeze.sha256())
                        .isEqualTo(Sha256.hex(FrozenTicketList.format(
                                allocation,
                                book.placesOf(allocation),
                                all.stream().map(Application::ticket).toList()))));
        if (!allocation.isRunning(library.now())) {
            return;
        }
        List<Integer> taken = all.stream()
                .filter(Application::hasPlace)
                .map(each -> each.award().place())
                .toList();
        assertThat(taken).doesNotHaveDuplicates().allMatch(place -> allocation.holdsPlace(place, library.now()));
        assertThat(book.loans().stream()
                        .filter(loan -> loan.allocation() == allocation.number() && !loan.isOver(library.now()))
                        .map(loan -> loan.user() + " at " + loan.place()))
                .containsExactlyInAnyOrderElementsOf(all.stream()
                        .filter(each -> each.status() == Application.Status.ACCEPTED)
                        .map(each -> each.user() + " at " + each.award().place())
                        .toList());
        if (allocation.isDrawn()
                && allocation.canMakeOffers(library.now())
                && all.stream().allMatch(each -> each.award().answerBy().isEmpty())) {
            assertThat(all.stream()
                            .filter(each -> !each.hasLeft() && !each.award().kept())
                            .flatMap(each -> betterWishes(each).stream()))
                    .as("nobody waits for a free place")
                    .allMatch(wish -> taken.contains(wish) || !allocation.holdsPlace(wish, library.now()));
        }
    }

    @Property(tries = 20)
    void restartAndEncodingRoundTripDoNotChangeResults(@ForAll long seed) {
        var walk = new LendingSimulation(seed);
        Library library = walk.fixture.library;
        for (int step = 0; step < STEPS; step++) {
            Library restarted = library.restarted(LendingSimulation.POLICY);
            int before = library.events.size();
            Request request = walk.step();
            Request decoded = CommandCodec.decode(CommandCodec.encode(request));
            assertThat(decoded).isEqualTo(request);
            restarted.waitUntil(library.now());
            restarted.does(decoded.actor(), decoded.command());
            assertThat(restarted.events).isEqualTo(library.events.subList(before, library.events.size()));
            assertThat(restarted.state.hash()).isEqualTo(library.state.hash());
            assertThat(restarted.state.nextDeadline()).isEqualTo(library.state.nextDeadline());
            Stream.concat(walk.fixture.book().all(), library.state.seats().stream())
                    .forEach(record -> assertThat(RecordCodec.decode(RecordCodec.encodeAny(record)))
                            .isEqualTo(record));
        }
    }

    /**
     * The same users apply in a different order and at different times, and withdraw or change their wishes in between.
     */
    @Property(tries = 100)
    void placementDoesNotDependOnWhenUsersApply(@ForAll long seed) {
        var dice = new Random(seed);
        var tickets = new TreeMap<Integer, Ticket>();
        dice.ints(dice.nextInt(1, 20), 1, LendingFixture.STUDENTS + 1)
                .forEach(student -> tickets.put(student, RandomTickets.of(dice, List.of(1, 2, 3))));
        String number = Sha256.hex("number " + seed);
        assertThat(drawn(tickets, number, dice)).isEqualTo(drawn(tickets, number, dice));
    }

    private static List<Object> drawn(SortedMap<Integer, Ticket> tickets, String number, Random dice) {
        var term = new LendingFixture();
        term.announce(1, 2, 3);
        var students = new ArrayList<>(tickets.keySet());
        Collections.shuffle(students, dice);
        int beforeNewGroups = dice.nextInt(students.size());
        for (int student : students) {
            if (student == students.get(beforeNewGroups)) {
                Stream.of(1, 2, 3).forEach(each -> term.setGroup(each, "PhD"));
            }
            Ticket ticket = tickets.get(student);
            term.advance(Duration.ofMinutes(dice.nextInt(150)));
            term.by(student, new Apply(1, ticket.code(), List.of(dice.nextInt(1, 4)), true));
            if (dice.nextBoolean()) {
                term.by(student, new Withdraw(1));
            }
            term.by(student, new Apply(1, ticket.code(), ticket.wishes(), ticket.anyOther()));
        }
        term.advance(LendingFixture.DAY.multipliedBy(2));
        Stream.of(LendingFixture.DANA, LendingFixture.ELI)
                .forEach(staff -> term.library.does(staff, new EnterNumber(1, number, false)));
        assertThat(term.queue().toString()).contains("OFFERED");
        return List.of(
                term.allocation().draw().freeze().orElseThrow().sha256(),
                term.queue(),
                term.book()
                        .applications(1)
                        .inDrawOrder(number)
                        .map(Application::user)
                        .toList());
    }

    @Example
    void randomWalksCoverEveryCauseAndEveryCommand() {
        var causes = EnumSet.noneOf(Cause.class);
        var commands = new HashSet<Class<?>>();
        for (int seed = 0; seed < 60; seed++) {
            var walk = new LendingSimulation(seed);
            for (int step = 0; step < STEPS; step++) {
                if (walk.step().command() instanceof LendingCommand command) {
                    commands.add(command.getClass());
                }
            }
            walk.fixture.library.events.forEach(
                    event -> event.recordChange().ifPresent(changed -> causes.add(changed.cause())));
        }
        assertThat(causes).containsAll(CAUSES);
        assertThat(commands)
                .containsAll(Stream.of(LoanCommand.class, AllocationCommand.class)
                        .flatMap(type -> Stream.of(type.getDeclaredClasses()))
                        .filter(Class::isRecord)
                        .toList());
    }
}
