package dlsms.term;

import dlsms.core.model.Reservation;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Where people really are, which seats are really usable, and what the gates have yet to report. */
final class Building {

    private static final int GATES_PER_BRANCH = 2;

    private final Layout layout;
    private final SimulatedService service;
    private final TermLog story;
    private final Map<String, List<Gate>> gates = new TreeMap<>();
    private final List<Gate> allGates = new ArrayList<>();
    private final Map<UserId, Passage> entries = new HashMap<>();
    private final Map<UserId, Instant> exits = new TreeMap<>();
    private final Map<UserId, Reservation> seated = new TreeMap<>();
    private final Map<SeatId, Obstacle> obstacles = new TreeMap<>();
    private long passageCount;

    private record Obstacle(SeatProblem.Kind kind, Instant until) {}

    private record PendingPassage(UserId user, Passage passage) {}

    private static final class Gate {
        final Deque<PendingPassage> queue = new ArrayDeque<>();
        Instant offlineUntil = Instant.EPOCH;
    }

    Building(Layout layout, SimulatedService service, TermLog story) {
        this.layout = layout;
        this.service = service;
        this.story = story;
        layout.branchesWithGates.forEach(branch -> gates.put(
                branch, Stream.generate(Gate::new).limit(GATES_PER_BRANCH).toList()));
        gates.values().forEach(allGates::addAll);
    }

    boolean isInside(UserId user, String branch) {
        Passage entry = entries.get(user);
        return entry != null && entry.branch().equals(branch);
    }

    Optional<String> branchOf(UserId user) {
        return Optional.ofNullable(entries.get(user)).map(Passage::branch);
    }

    /** Returns when the user entered through a gate, if they are still inside. */
    Optional<Instant> gateEntryTime(UserId user) {
        return Optional.ofNullable(entries.get(user))
                .filter(entry -> gates.containsKey(entry.branch()))
                .map(Passage::time);
    }

    void enter(UserId user, String branch, SeededRandom dice) {
        if (!isInside(user, branch)) {
            leave(user, dice);
            entries.put(user, pass(user, branch, true, dice));
            reportPassages();
        }
    }

    void leave(UserId user, SeededRandom dice) {
        standUp(user);
        branchOf(user).ifPresent(branch -> {
            entries.remove(user);
            exits.put(user, service.now());
            pass(user, branch, false, dice);
            reportPassages();
        });
    }

    boolean hasVisitedSince(UserId user, Instant time) {
        return entries.containsKey(user)
                || !exits.getOrDefault(user, Instant.EPOCH).isBefore(time);
    }

    boolean isLeavingNow(UserId user) {
        return service.now().equals(exits.get(user));
    }

    private Passage pass(UserId user, String branch, boolean enters, SeededRandom dice) {
        var passage = new Passage(branch, service.now(), ++passageCount, enters);
        story.add(service.now(), user, () -> (enters ? "enters " : "leaves ") + branch);
        if (gates.containsKey(branch)) {
            dice.oneOf(gates.get(branch)).queue.add(new PendingPassage(user, passage));
        }
        return passage;
    }

    /** Lets each gate that is online report its passages, in order. */
    void reportPassages() {
        for (Gate gate : allGates) {
            while (!gate.queue.isEmpty() && gate.offlineUntil.isBefore(service.now()) && !service.isDown()) {
                service.reportPassage(
                        gate.queue.element().user(), gate.queue.element().passage());
                gate.queue.remove();
            }
        }
    }

    boolean hasUnreportedPassage(UserId user) {
        for (Gate gate : allGates) {
            for (PendingPassage each : gate.queue) {
                if (each.user().equals(user)) {
                    return true;
                }
            }
        }
        return false;
    }

    void disconnectGate(Duration time, SeededRandom dice) {
        dice.anyOf(List.copyOf(gates.values()))
                .ifPresent(ofBranch ->
                        dice.oneOf(ofBranch).offlineUntil = service.now().plus(time));
    }

    boolean hasDoor(SeatId room) {
        return layout.roomsWithDoors.contains(room);
    }

    void sit(UserId user, Reservation reservation) {
        seated.put(user, reservation);
    }

    void standUp(UserId user) {
        seated.remove(user);
    }

    /** Returns the reservation on the strength of which the user sits. */
    Optional<Reservation> reservationOf(UserId user) {
        return Optional.ofNullable(seated.get(user));
    }

    Stream<Reservation> sittingAt(SeatId seat) {
        return seated.values().stream().filter(each -> each.seat().equals(seat));
    }

    boolean isInUse(ReservationId reservation) {
        return seated.values().stream().anyMatch(each -> each.id().equals(reservation));
    }

    void obstruct(SeatId seat, SeatProblem.Kind kind, Duration time) {
        obstacles.put(seat, new Obstacle(kind, service.now().plus(time)));
    }

    /** Returns whether the seat is broken or a stranger sits there. */
    Optional<SeatProblem.Kind> problemAt(SeatId seat) {
        return Optional.ofNullable(obstacles.get(seat))
                .filter(each -> each.until().isAfter(service.now()))
                .map(Obstacle::kind);
    }
}
