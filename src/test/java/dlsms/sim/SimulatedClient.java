package dlsms.sim;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.engine.node.ReadLevel;
import dlsms.engine.node.ReadResult;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.ProposalOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A simulated client with one request at a time. It retries a write with the same request id if the outcome is unknown,
 * and checks that its reads reflect all acknowledged writes.
 */
final class SimulatedClient {
    private static final long LATENCY_MICROS_MAX = 2_000;
    private static final long DEADLINE_MICROS = 1_000_000;
    private static final long TIMEOUT_MICROS = 1_200_000;

    private record Write(String requestId, byte[] command, LibraryCommand decoded, long minVisibleIndex) {}

    /** The client's next action. */
    private enum Phase {
        ANYTHING,
        PROBE_WRITES,
        PROBE_READS,
        PROBE_DONE
    }

    private final String name;
    private final World world;
    private final History history;
    private final ClientCommandGenerator generator;
    private final RandomGenerator random;
    private final Supplier<List<SimulatedNode>> targets;
    private final List<Reservation> ownReservations = new ArrayList<>();
    private final double readShare;
    private long requests;
    // The number of the awaited answer, used to ignore answers that arrive after a timeout.
    private long awaitedAnswer;
    private boolean stopped;
    private Phase phase = Phase.ANYTHING;

    /** Creates a client that sends each attempt to a random one of the current {@code targets}. */
    SimulatedClient(int number, World world, RandomGenerator dice, Supplier<List<SimulatedNode>> targets) {
        this.name = "client" + number;
        this.world = world;
        this.history = world.invariants().history();
        this.generator = new ClientCommandGenerator(number, dice);
        this.random = dice;
        this.readShare = dice.nextDouble();
        this.targets = targets;
    }

    void start() {
        world.timeline().scheduleIn(random.nextLong(200_000), this::act);
    }

    /** Stops the client after its current request. */
    void stop() {
        stopped = true;
    }

    /** Makes one write and then one read, retrying each until it succeeds. */
    void probe() {
        phase = Phase.PROBE_WRITES;
        write(new ClientCommandGenerator.ClientCommand(
                new Actor(new UserId(0), Role.STAFF, name), new LibraryCommand.Operation("probe", "simulator")));
    }

    /** Returns whether the write and the read of {@link #probe} have succeeded. */
    boolean isDone() {
        return phase == Phase.PROBE_DONE;
    }

    private void onFinished(boolean succeeded) {
        switch (phase) {
            case ANYTHING -> world.timeline().scheduleIn(random.nextLong(40_000), this::act);
            case PROBE_WRITES -> {
                phase = Phase.PROBE_READS;
                read();
            }
            case PROBE_READS -> {
                if (succeeded) {
                    phase = Phase.PROBE_DONE;
                } else {
                    world.timeline().scheduleIn(random.nextLong(40_000), this::read);
                }
            }
            case PROBE_DONE -> {}
        }
    }

    private void act() {
        if (stopped) {
            return;
        }
        if (!generator.isSettingUp() && random.nextDouble() < readShare) {
            read();
        } else {
            ClientCommandGenerator.ClientCommand wish = generator.next(ownReservations);
            changedReservation(wish.command()).ifPresent(reservation -> {
                ownReservations.removeIf(each -> each.id().equals(reservation));
                history.recordCancellation(reservation);
            });
            write(wish);
        }
    }

    /** Returns the reservation that the command changes or removes, if any. */
    private static Optional<ReservationId> changedReservation(LibraryCommand command) {
        return switch (command) {
            case LibraryCommand.Cancel(ReservationId id) -> Optional.of(id);
            case LibraryCommand.Move move -> Optional.of(move.reservation());
            case LibraryCommand.ChangeEnd change -> Optional.of(change.reservation());
            default -> Optional.empty();
        };
    }

    /** Proposes a command and retries until it is answered or the client gives up. */
    private void write(ClientCommandGenerator.ClientCommand wish) {
        requests += 1;
        String request = name + "/" + requests;
        byte[] encoded = CommandCodec.encode(new Request(request, wish.actor(), wish.command()));
        attempt(new Write(request, encoded, wish.command(), history.minVisibleIndex()));
    }

    private void attempt(Write write) {
        SimulatedNode node = anyNode();
        long waited = expectAnswer(() -> onUnknown(write));
        world.timeline().scheduleIn(random.nextLong(LATENCY_MICROS_MAX), () -> {
            if (!node.isUp()) {
                deliverAnswer(waited, node, () -> retry(write));
                return;
            }
            world.log().add(name + " asks " + node.id() + ": " + write.requestId() + " " + write.decoded());
            history.recordAttempt(write.requestId());
            node.propose(write.command(), DEADLINE_MICROS)
                    .thenAccept(result -> deliverAnswer(waited, node, () -> onOutcome(write, result)));
        });
    }

    private void onOutcome(Write write, ProposalOutcome result) {
        world.log().add(name + " hears of " + write.requestId() + ": " + result);
        switch (result) {
            case AppliedProposal applied -> {
                onAcknowledged(write, CommandAnswer.of(applied.answer()).outcome());
                onFinished(true);
            }
            case ProposalOutcome.Refused refused -> onRefused(write);
            case ProposalOutcome.Busy busy -> onRefused(write);
            case ProposalOutcome.Unknown unknown -> onUnknown(write);
        }
    }

    private void onRefused(Write write) {
        history.recordRefusal(write.requestId());
        onUnknown(write);
    }

    private void onUnknown(Write write) {
        boolean insists = phase != Phase.ANYTHING || generator.isSetupCommand(write.decoded());
        if (!insists && random.nextInt(20) == 0) {
            onFinished(false);
        } else {
            retry(write);
        }
    }

    private void retry(Write write) {
        world.timeline().scheduleIn(random.nextLong(100_000), () -> attempt(write));
    }

    private void onAcknowledged(Write write, Outcome outcome) {
        history.recordWrite(write.requestId(), write.minVisibleIndex());
        if (outcome instanceof Outcome.Reserved(Reservation reservation)
                && write.decoded() instanceof LibraryCommand.Reserve asked) {
            history.recordReservation(asked, reservation);
            ownReservations.add(reservation);
        }
        if (outcome instanceof Outcome.ReservedSeveral(List<Reservation> reservations)) {
            reservations.forEach(each -> {
                history.recordReservation(new LibraryCommand.Reserve(each.user(), each.seat(), each.slot()), each);
                ownReservations.add(each);
            });
        }
    }

    private void read() {
        SimulatedNode node = anyNode();
        Optional<Reservation> sought = history.anyAcknowledged(random);
        long floorBefore = history.minVisibleIndex();
        // A read at the highest acknowledged index must be as fresh as a linearizable read.
        ReadLevel level = switch (random.nextInt(5)) {
            case 0 -> new ReadLevel.AtLeast(floorBefore);
            case 1, 2 -> new ReadLevel.Batched();
            default -> new ReadLevel.Linearizable();
        };
        long waited = expectAnswer(() -> onFinished(false));
        world.timeline().scheduleIn(random.nextLong(LATENCY_MICROS_MAX), () -> {
            if (!node.isUp()) {
                deliverAnswer(waited, node, () -> onFinished(false));
                return;
            }
            world.log().add(name + " reads at " + node.id() + ": " + level);
            node.read(level, sought, DEADLINE_MICROS)
                    .thenAccept(result -> deliverAnswer(waited, node, () -> onReadResult(result, floorBefore, sought)));
        });
    }

    private void onReadResult(
            ReadResult<History.ReadObservation> result, long floorBefore, Optional<Reservation> sought) {
        world.log().add(name + " sees " + result);
        switch (result) {
            case ReadResult.Value<History.ReadObservation>(History.ReadObservation seen, long appliedIndex) -> {
                history.checkRead(seen, floorBefore, sought.isPresent() && history.isAcknowledged(sought.get()));
                onFinished(true);
            }
            case ReadResult.NotConfirmed<History.ReadObservation> notConfirmed -> onFinished(false);
            case ReadResult.Busy<History.ReadObservation> busy -> onFinished(false);
        }
    }

    /** Starts a timeout that runs {@code otherwise} if no answer arrives in time. */
    private long expectAnswer(Runnable otherwise) {
        awaitedAnswer += 1;
        long waited = awaitedAnswer;
        world.timeline().scheduleIn(TIMEOUT_MICROS, () -> {
            if (waited == awaitedAnswer) {
                awaitedAnswer += 1;
                otherwise.run();
            }
        });
        return waited;
    }

    /** Delivers an answer after a network delay, unless the client has stopped waiting for it. */
    private void deliverAnswer(long waited, SimulatedNode node, Runnable arrives) {
        world.timeline().scheduleAt(node.clock().micros() + random.nextLong(LATENCY_MICROS_MAX), () -> {
            if (waited == awaitedAnswer) {
                awaitedAnswer += 1;
                arrives.run();
            }
        });
    }

    private SimulatedNode anyNode() {
        List<SimulatedNode> nodes = targets.get();
        return nodes.get(random.nextInt(nodes.size()));
    }
}
