package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Seat;
import dlsms.core.model.SeatOccupancy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.Slot;
import dlsms.core.storage.MemoryLibraryRecords;
import dlsms.core.storage.NewestLevel;
import dlsms.engine.raft.LogEntry;
import dlsms.service.AdjustableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Three nodes that follow one random log. The first applies entries one by one, the second applies them in batches and
 * sometimes restarts, and the third only installs snapshots of the first. Checks that equal versions show equal seats.
 */
final class VersionedNodes {

    private static final Instant NEVER = Instant.parse("2200-01-01T00:00:00Z");
    private static final String NOWHERE = "Nowhere";

    private final Random random;
    private final RandomCommands commands;
    private final CommittedLog log = new CommittedLog();
    private final MemoryLibraryRecords records = NewestLevel.in(new MemoryLibraryRecords());
    private final LibraryMachine steady =
            new LibraryMachine(records, RandomCommands.POLICY, AdjustableClock.NO_OUTAGES);
    private final LibraryMachine installed =
            new LibraryMachine(records, RandomCommands.POLICY, AdjustableClock.NO_OUTAGES);
    private final MemoryLibraryRecords restartedRecords = NewestLevel.in(new MemoryLibraryRecords());
    private LibraryMachine restarted =
            new LibraryMachine(restartedRecords, RandomCommands.POLICY, AdjustableClock.NO_OUTAGES);

    /** The view that any node first showed for each branch and version. */
    private final SortedMap<String, List<String>> shown = new TreeMap<>();

    private Seen seen = new Seen();

    /** The timetables of all nodes, each with its contents at the time it was created. */
    private final List<Kept> timetables = new ArrayList<>();

    private record Kept(Timetable timetable, List<String> view) {}

    /** Counts how often a branch changed, by cause, and how often it stayed the same. */
    record Seen(
            int changedByEvents,
            int changedByForgettingAlone,
            int changedByDroppedHistory,
            int leftAlone,
            int sameVersionAgain) {

        Seen() {
            this(0, 0, 0, 0, 0);
        }

        Seen and(Seen other) {
            return new Seen(
                    changedByEvents + other.changedByEvents,
                    changedByForgettingAlone + other.changedByForgettingAlone,
                    changedByDroppedHistory + other.changedByDroppedHistory,
                    leftAlone + other.leftAlone,
                    sameVersionAgain + other.sameVersionAgain);
        }
    }

    VersionedNodes(Random random) {
        this.random = random;
        this.commands = new RandomCommands(random);
        apply(new LibraryCommand.Register("S1", "Alice", "$2b$", Role.STUDENT));
        apply(new LibraryCommand.Register("S2", "Bob", "$2b$", Role.STUDENT));
        apply(new LibraryCommand.AddSeat("Main", "Silent", true, true, false));
    }

    Seen seen() {
        return seen;
    }

    void step() {
        switch (random.nextInt(20)) {
            case 0 -> nextDay();
            case 1 -> apply(log.add(LogEntry.Kind.NOOP, new byte[0]));
            default -> {
                log.after(Duration.ofMinutes(random.nextInt(8)));
                apply(commands.next(steady.state(), log.clock()));
            }
        }
        checkViews(steady);
        if (random.nextInt(4) == 0) {
            followSome();
        }
        if (random.nextInt(6) == 0) {
            installed.reload();
            checkViews(installed);
        }
    }

    /** Advances more than a day, so that history is deleted while some finished reservations are still in memory. */
    private void nextDay() {
        log.after(Duration.ofHours(28));
        apply(new LibraryCommand.Tick());
        apply(new LibraryCommand.Tick());
        apply(random.nextBoolean() ? new LibraryCommand.DropHistory() : new LibraryCommand.Operation("probe", ""));
    }

    /** Lets all nodes catch up and checks that they reach the same state. */
    void finish() {
        restarted.apply(log.from(restarted.appliedIndex() + 1));
        checkViews(restarted);
        installed.reload();
        checkViews(installed);
        assertThat(restarted.state().hash()).isEqualTo(steady.state().hash());
        assertThat(installed.state().hash()).isEqualTo(steady.state().hash());
        assertThat(timetables)
                .isNotEmpty()
                .allSatisfy(each -> assertThat(view(each.timetable())).isEqualTo(each.view()));
    }

    private void followSome() {
        List<LogEntry> missing = log.from(restarted.appliedIndex() + 1);
        restarted.apply(missing.subList(0, random.nextInt(missing.size() + 1)));
        checkViews(restarted);
        if (random.nextInt(3) == 0) {
            restarted = new LibraryMachine(restartedRecords, RandomCommands.POLICY, AdjustableClock.NO_OUTAGES);
            checkViews(restarted);
        }
    }

    private void apply(LibraryCommand command) {
        int live = steady.state().liveReservationCount();
        boolean changed = apply(log.add(command));
        if (!changed) {
            return;
        }
        boolean dropped = command instanceof LibraryCommand.DropHistory
                && live - steady.state().liveReservationCount() > 1;
        seen = seen.and(
                switch (command) {
                    case LibraryCommand.Operation operation -> new Seen(0, 1, 0, 0, 0);
                    case LibraryCommand.DropHistory drop -> new Seen(0, 0, dropped ? 1 : 0, 0, 0);
                    case LibraryCommand any -> new Seen(1, 0, 0, 0, 0);
                });
    }

    /**
     * Applies an entry and checks that a version changes if and only if its view does. Returns whether any view
     * changed.
     */
    private boolean apply(LogEntry entry) {
        SortedMap<String, List<String>> before = views(steady.state());
        SortedMap<String, Long> versions = versions(steady);
        steady.apply(List.of(entry));
        views(steady.state()).forEach((name, view) -> {
            boolean changed = !view.equals(before.get(name));
            assertThat(versions(steady).get(name))
                    .as("version of %s after %s", name, entry)
                    .isEqualTo(changed ? (Long) entry.index() : versions.get(name));
            seen = seen.and(new Seen(0, 0, 0, changed ? 0 : 1, 0));
        });
        return !views(steady.state()).equals(before);
    }

    /** Checks that this node's views match those that any node has shown for the same versions. */
    private void checkViews(LibraryMachine machine) {
        if (random.nextInt(3) == 0) {
            checkTimetable(machine.state());
        }
        SortedMap<String, Long> versions = versions(machine);
        views(machine.state()).forEach((name, view) -> {
            String key = name + " at " + versions.get(name);
            List<String> other = shown.putIfAbsent(key, view);
            if (other != null) {
                assertThat(view).as(key).isEqualTo(other);
                seen = seen.and(new Seen(0, 0, 0, 0, 1));
            }
        });
    }

    /** Checks that the timetable matches the state, and keeps it to check later that it never changes. */
    private void checkTimetable(LibraryState state) {
        Timetable timetable = state.timetable();
        List<String> view = state.seats().stream()
                .flatMap(seat -> view(state, seat).stream())
                .toList();
        assertThat(view(timetable)).isEqualTo(view);
        assertThat(timetable.size()).isEqualTo(state.seats().size());
        assertThat(state.timetable()).isSameAs(timetable);
        timetables.add(new Kept(timetable, view));
    }

    private static List<String> view(Timetable timetable) {
        var view = new ArrayList<String>();
        for (SeatSchedule schedule : timetable.seats()) {
            view.add(schedule.seat().toString());
            Instant from = Instant.EPOCH;
            while (from.isBefore(NEVER)) {
                SeatOccupancy held = schedule.occupancyAt(from);
                held.reservation().ifPresent(taken -> view.add(taken.slot() + " " + taken.status()));
                from = held.period().end();
            }
        }
        return view;
    }

    private static SortedMap<String, Long> versions(LibraryMachine machine) {
        SortedMap<String, Long> versions = new TreeMap<>();
        RandomCommands.BRANCHES.forEach(branch -> versions.put(branch, machine.version(branch)));
        versions.put(NOWHERE, machine.version(NOWHERE));
        versions.put("all", machine.version());
        versions.put("catalogue", machine.catalogueVersion());
        return versions;
    }

    private static SortedMap<String, List<String>> views(LibraryState state) {
        SortedMap<String, List<String>> views = new TreeMap<>();
        RandomCommands.BRANCHES.forEach(branch -> views.put(branch, view(state, branch)));
        views.put(NOWHERE, view(state, NOWHERE));
        views.put(
                "all",
                RandomCommands.BRANCHES.stream()
                        .flatMap(each -> view(state, each).stream())
                        .toList());
        views.put("catalogue", state.seats().stream().map(Seat::toString).toList());
        return views;
    }

    private static List<String> view(LibraryState state, String branch) {
        return state.seats().stream()
                .filter(seat -> seat.branch().equals(branch))
                .flatMap(seat -> view(state, seat).stream())
                .toList();
    }

    /** Returns everything that a query can show of a seat: its record and all its reserved slots. */
    private static List<String> view(LibraryState state, Seat seat) {
        var view = new ArrayList<String>();
        view.add(seat.toString());
        Instant from = Instant.EPOCH;
        for (var taken = state.findOverlapping(seat.id(), new Slot(from, NEVER));
                taken.isPresent();
                taken = state.findOverlapping(seat.id(), new Slot(from, NEVER))) {
            view.add(taken.get().slot() + " " + taken.get().status());
            from = taken.get().slot().end();
        }
        return view;
    }
}
