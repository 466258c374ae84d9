package dlsms.sim;

import static dlsms.sim.Invariant.ACKNOWLEDGED_KEPT;
import static dlsms.sim.Invariant.EQUAL_STATES;
import static dlsms.sim.Invariant.NEVER_BACK;
import static dlsms.sim.Invariant.READ_IS_FRESH;
import static dlsms.sim.Invariant.REFUSED_MEANS_NEVER;
import static dlsms.sim.Invariant.REQUEST_ONCE;
import static dlsms.sim.Invariant.SEAT_HELD_ONCE;
import static dlsms.sim.Invariant.STATE_MACHINE_SAFETY;
import static dlsms.sim.Invariant.WRITE_IN_ORDER;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Checks the answers that clients received against the entries that the nodes applied. */
final class History {
    /** @param answer the answer to the first log entry with this request id */
    private record FirstAnswer(long index, byte[] answer) {}

    /**
     * The result of a read.
     *
     * @param found whether the read found the reservation that it looked for
     */
    record ReadObservation(long appliedIndex, long stateHash, boolean found) {}

    /** Request ids are remembered for a day. The margin covers the differences between the nodes' clocks. */
    private static final Duration REQUEST_ID_RETENTION = Duration.ofDays(1).minusSeconds(10);

    private final InvariantChecker checker;
    private final Workload workload;
    private final LibraryTime time = new LibraryTime();
    private final CommandCounts accepted = new CommandCounts();
    private final LibraryInvariants library;
    private final PresenceLog presenceLog;
    private final SortedMap<Long, Integer> answerHashes = new TreeMap<>();
    private final SortedMap<Long, Long> stateHashes = new TreeMap<>();
    private final NavigableMap<Long, Instant> times = new TreeMap<>();
    private final SortedMap<String, FirstAnswer> firstAnswers = new TreeMap<>();
    private final SortedMap<String, Integer> timesApplied = new TreeMap<>();
    private final SortedMap<String, Integer> timesPossible = new TreeMap<>();
    private final SortedMap<ReservationId, Reservation> acknowledged = new TreeMap<>();
    private final SortedMap<ReservationId, LibraryCommand.Reserve> held = new TreeMap<>();
    private final SortedMap<ReservationId, Integer> latestOfStay = new TreeMap<>();
    private long minVisibleIndex;
    private long reads;

    History(InvariantChecker watch, Workload workload) {
        this.checker = watch;
        this.workload = workload;
        this.library = new LibraryInvariants(watch);
        this.presenceLog = new PresenceLog(watch);
    }

    /** Returns the log index that every operation starting now must observe. */
    long minVisibleIndex() {
        return minVisibleIndex;
    }

    long writesAcknowledged() {
        return acknowledged.size();
    }

    long reads() {
        return reads;
    }

    SortedMap<String, Long> acceptedPresenceCommands() {
        return presenceLog.accepted();
    }

    SortedMap<String, Long> acceptedCommands() {
        return accepted.byName();
    }

    LibraryTime time() {
        return time;
    }

    /** Records and checks entries that a node has applied. */
    void recordApplied(NodeId node, List<LogEntry> entries, List<AppliedProposal> results) {
        checker.check(
                STATE_MACHINE_SAFETY,
                entries.stream()
                        .map(LogEntry::position)
                        .toList()
                        .equals(results.stream().map(AppliedProposal::position).toList()),
                () -> node + " applied " + entries + " and answers " + results);
        for (int i = 0; i < Math.min(entries.size(), results.size()); i++) {
            byte[] answer = results.get(i).answer().encoded();
            LogEntry entry = entries.get(i);
            Integer known = answerHashes.putIfAbsent(entry.index(), Arrays.hashCode(answer));
            checker.check(
                    EQUAL_STATES,
                    known == null || known == Arrays.hashCode(answer),
                    () -> node + " answers otherwise to " + entry);
            if (known == null) {
                presenceLog.recordApplied(entry, results.get(i).answer());
            }
            if (known == null && entry.kind() == LogEntry.Kind.COMMAND) {
                recordFirstApplication(
                        entry, answer, CommandAnswer.of(results.get(i).answer()).outcome());
            }
        }
    }

    private void recordFirstApplication(LogEntry entry, byte[] answer, Outcome outcome) {
        Request decoded = CommandCodec.decode(entry.command());
        String request = decoded.requestId();
        FirstAnswer first = firstAnswers.putIfAbsent(request, new FirstAnswer(entry.index(), answer));
        checker.check(
                REQUEST_ONCE,
                first == null
                        || Arrays.equals(first.answer(), answer)
                        || time.between(first.index(), entry.index()).compareTo(REQUEST_ID_RETENTION) >= 0,
                () -> request + " was answered at " + first.index() + " and otherwise at " + entry);
        timesApplied.merge(request, 1, Integer::sum);
        if (first == null && !(outcome instanceof Outcome.Rejected)) {
            accepted.add(decoded.command());
        }
        if (outcome instanceof Outcome.Reserved(Reservation made)) {
            recordIfReplacement(made); // a user who is at a limit takes an offer by moving a reservation there
        }
    }

    private void recordIfReplacement(Reservation made) {
        if (made.details().origin().isPresent()) {
            latestOfStay.merge(made.stayId(), made.number(), Math::max);
            acknowledged.values().stream()
                    .filter(this::isReplaced)
                    .map(Reservation::id)
                    .toList()
                    .forEach(this::recordCancellation);
        }
    }

    private boolean isReplaced(Reservation reservation) {
        return reservation.number() < latestOfStay.getOrDefault(reservation.stayId(), 0);
    }

    /** Checks a node's state after it has reached a new applied index. */
    void checkState(NodeId node, LibraryMachine machine) {
        long index = machine.appliedIndex();
        LibraryState state = machine.state();
        long hash = hashOf(machine);
        var before = times.lowerEntry(index);
        times.put(index, machine.now());
        checker.check(
                NEVER_BACK,
                before == null || !machine.now().isBefore(time.earliest(before.getValue(), before.getKey() + 1, index)),
                () -> "time in the state of " + node + " goes from " + before + " back to " + machine.now());
        Long known = stateHashes.putIfAbsent(index, hash);
        checker.check(
                EQUAL_STATES,
                known == null || known == hash,
                () -> node + " has another state after " + index + " than somebody before");
        if (known == null) {
            checkNoDoubleBooking(state);
            // A closure moves reservations to other seats, and its answer doesn't name them.
            state.users().forEach(user -> state.reservationsOf(user.id()).forEach(this::recordIfReplacement));
        }
        if (known == null && workload == Workload.CLIENTS) {
            library.check(state, machine.now());
            presenceLog.check(index, state);
        }
    }

    /** Returns a combined hash of the state and all its past events. */
    static long hashOf(LibraryMachine machine) {
        return machine.state().hash() * 31 + machine.eventsHash();
    }

    private void checkNoDoubleBooking(LibraryState state) {
        List<Reservation> all = state.users().stream()
                .flatMap(user -> state.reservationsOf(user.id()).stream())
                .filter(each -> each.status().occupiesSeat())
                .sorted(Comparator.comparing(Reservation::seat)
                        .thenComparing(each -> each.slot().start()))
                .toList();
        for (int i = 1; i < all.size(); i++) {
            Reservation earlier = all.get(i - 1);
            Reservation later = all.get(i);
            checker.check(
                    SEAT_HELD_ONCE,
                    !earlier.seat().equals(later.seat()) || !overlap(earlier.slot(), later.slot()),
                    () -> "at one time: " + earlier + " and " + later);
        }
    }

    // Reimplements the overlap check, so that the rule under test is not used to verify itself.
    private static boolean overlap(Slot one, Slot other) {
        Instant laterStart = one.start().isAfter(other.start()) ? one.start() : other.start();
        Instant earlierEnd = one.end().isBefore(other.end()) ? one.end() : other.end();
        return laterStart.isBefore(earlierEnd);
    }

    /** Records that a request is proposed, for the first time or as a retry. */
    void recordAttempt(String request) {
        timesPossible.merge(request, 1, Integer::sum);
    }

    /** Records a refused attempt, which must never be applied. */
    void recordRefusal(String request) {
        timesPossible.merge(request, -1, Integer::sum);
        checkRefusalsNotApplied(request);
    }

    private void checkRefusalsNotApplied(String request) {
        checker.check(
                REFUSED_MEANS_NEVER,
                timesApplied.getOrDefault(request, 0) <= timesPossible.getOrDefault(request, 0),
                () -> request + " is applied more often than it was proposed and not refused");
    }

    /**
     * Records that a write was acknowledged.
     *
     * @param floorBefore the value of {@link #minVisibleIndex} when the write began
     */
    void recordWrite(String request, long floorBefore) {
        FirstAnswer first = firstAnswers.get(request);
        checker.check(
                WRITE_IN_ORDER,
                first != null && first.index() > floorBefore,
                () -> request + " is done at " + first + ", but began after " + floorBefore);
        if (first != null) {
            minVisibleIndex = Math.max(minVisibleIndex, first.index());
        }
    }

    /** Records that a reservation was acknowledged to a client. */
    void recordReservation(LibraryCommand.Reserve asked, Reservation reservation) {
        if (isReplaced(reservation)) {
            return;
        }
        boolean free = held.values().stream()
                .noneMatch(other -> other.seat().equals(asked.seat()) && overlap(other.slot(), asked.slot()));
        checker.check(SEAT_HELD_ONCE, free, () -> asked + " is somebody else's already: " + reservation);
        held.put(reservation.id(), asked);
        acknowledged.put(reservation.id(), reservation);
    }

    /** Records that a cancellation was sent, so that reads may or may not see the reservation. */
    void recordCancellation(ReservationId reservation) {
        acknowledged.remove(reservation);
        held.remove(reservation);
    }

    boolean isAcknowledged(Reservation reservation) {
        return acknowledged.containsKey(reservation.id());
    }

    /** Returns a random acknowledged reservation, which every later read must see. */
    Optional<Reservation> anyAcknowledged(RandomGenerator dice) {
        return acknowledged.isEmpty()
                ? Optional.empty()
                : Optional.of(List.copyOf(acknowledged.values()).get(dice.nextInt(acknowledged.size())));
    }

    /**
     * Checks the result of a linearizable read.
     *
     * @param expected whether the read must have found its reservation
     */
    void checkRead(ReadObservation seen, long floorBefore, boolean expected) {
        reads += 1;
        checker.check(
                READ_IS_FRESH,
                seen.appliedIndex() >= floorBefore,
                () -> "a read from " + seen.appliedIndex() + " began after " + floorBefore);
        checker.check(READ_IS_FRESH, seen.found() || !expected, () -> "a read misses what was acknowledged: " + seen);
        Long known = stateHashes.get(seen.appliedIndex());
        checker.check(
                READ_IS_FRESH,
                seen.appliedIndex() == 0 || known != null && known == seen.stateHash(),
                () -> "a read saw a state that was none: " + seen);
        minVisibleIndex = Math.max(minVisibleIndex, seen.appliedIndex());
    }

    /** Checks a node's final state after the cluster has converged. */
    void checkFinalState(NodeId node, LibraryState state) {
        timesApplied.keySet().forEach(this::checkRefusalsNotApplied);
        acknowledged.values().forEach(each -> {
            boolean there = state.reservation(each.id())
                    .filter(found -> found.slot().equals(each.slot())
                            && found.seat().equals(each.seat())
                            && found.status().equals(each.status()))
                    .isPresent();
            checker.check(ACKNOWLEDGED_KEPT, there, () -> node + " does not have the acknowledged " + each);
        });
    }
}
