package dlsms.sim;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.SeatAnswer;
import dlsms.engine.node.AppliedProposal;
import dlsms.engine.node.ProposalOutcome;
import dlsms.engine.node.ReadLevel;
import dlsms.engine.node.ReadResult;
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
    private static final long TRAVEL_MICROS_MAX = 2_000;
    private static final long DEADLINE_MICROS = 1_000_000;
    private static final long PATIENCE_MICROS = 1_200_000;

    private record Write(String request, byte[] command, SeatCommand meant, long floorBefore) {}

    /** The client's next action. */
    private enum Steps {
        ANYTHING,
        PROBE_WRITES,
        PROBE_READS,
        PROBE_DONE
    }

    private final String name;
    private final World world;
    private final History history;
    private final Wishes wishes;
    private final RandomGenerator dice;
    private final Supplier<List<SimulatedNode>> targets;
    private final List<Reservation> own = new ArrayList<>();
    private final double readShare;
    private long requests;
    // The number of the awaited answer, used to ignore answers that arrive after a timeout.
    private long awaited;
    private boolean stopped;
    private Steps steps = Steps.ANYTHING;

    /** Creates a client that sends each attempt to a random one of the current {@code targets}. */
    SimulatedClient(int number, World world, RandomGenerator dice, Supplier<List<SimulatedNode>> targets) {
        this.name = "client" + number;
        this.world = world;
        this.history = world.invariants().history();
        this.wishes = new Wishes(number, dice);
        this.dice = dice;
        this.readShare = dice.nextDouble();
        this.targets = targets;
    }

    void start() {
        world.timeline().in(dice.nextLong(200_000), this::act);
    }

    /** Stops the client after its current request. */
    void stop() {
        stopped = true;
    }

    /** Makes one write and then one read, retrying each until it succeeds. */
    void probe() {
        steps = Steps.PROBE_WRITES;
        write(new Wishes.Wish(
                new Actor(new UserId(0), Role.STAFF, name), new SeatCommand.Operation("probe", "simulator")));
    }

    /** Returns whether the write and the read of {@link #probe} have succeeded. */
    boolean isDone() {
        return steps == Steps.PROBE_DONE;
    }

    private void finished(boolean succeeded) {
        switch (steps) {
            case ANYTHING -> world.timeline().in(dice.nextLong(40_000), this::act);
            case PROBE_WRITES -> {
                steps = Steps.PROBE_READS;
                read();
            }
            case PROBE_READS -> {
                if (succeeded) {
                    steps = Steps.PROBE_DONE;
                } else {
                    world.timeline().in(dice.nextLong(40_000), this::read);
                }
            }
            case PROBE_DONE -> {}
        }
    }

    private void act() {
        if (stopped) {
            return;
        }
        if (!wishes.isFounding() && dice.nextDouble() < readShare) {
            read();
        } else {
            Wishes.Wish wish = wishes.next(own);
            changed(wish.command()).ifPresent(reservation -> {
                own.removeIf(each -> each.id().equals(reservation));
                history.cancelling(reservation);
            });
            write(wish);
        }
    }

    /** Returns the reservation that the command changes or removes, if any. */
    private static Optional<ReservationId> changed(SeatCommand command) {
        return switch (command) {
            case SeatCommand.Cancel(ReservationId id) -> Optional.of(id);
            case SeatCommand.Move move -> Optional.of(move.reservation());
            case SeatCommand.ChangeEnd change -> Optional.of(change.reservation());
            default -> Optional.empty();
        };
    }

    /** Proposes a command and retries until it is answered or the client gives up. */
    private void write(Wishes.Wish wish) {
        requests += 1;
        String request = name + "/" + requests;
        byte[] encoded = CommandCodec.encode(new Request(request, wish.actor(), wish.command()));
        attempt(new Write(request, encoded, wish.command(), history.floor()));
    }

    private void attempt(Write write) {
        SimulatedNode node = anyNode();
        long waited = expectAnswer(() -> unknown(write));
        world.timeline().in(dice.nextLong(TRAVEL_MICROS_MAX), () -> {
            if (!node.isUp()) {
                answer(waited, node, () -> retry(write));
                return;
            }
            world.log().line(name + " asks " + node.id() + ": " + write.request() + " " + write.meant());
            history.attempted(write.request());
            node.propose(write.command(), DEADLINE_MICROS)
                    .thenAccept(result -> answer(waited, node, () -> answered(write, result)));
        });
    }

    private void answered(Write write, ProposalOutcome result) {
        world.log().line(name + " hears of " + write.request() + ": " + result);
        switch (result) {
            case AppliedProposal applied -> {
                acknowledged(write, SeatAnswer.of(applied.answer()).outcome());
                finished(true);
            }
            case ProposalOutcome.Refused refused -> refused(write);
            case ProposalOutcome.Busy busy -> refused(write);
            case ProposalOutcome.Unknown unknown -> unknown(write);
        }
    }

    private void refused(Write write) {
        history.refused(write.request());
        unknown(write);
    }

    private void unknown(Write write) {
        boolean insists = steps != Steps.ANYTHING || wishes.insistsOn(write.meant());
        if (!insists && dice.nextInt(20) == 0) {
            finished(false);
        } else {
            retry(write);
        }
    }

    private void retry(Write write) {
        world.timeline().in(dice.nextLong(100_000), () -> attempt(write));
    }

    private void acknowledged(Write write, Outcome outcome) {
        history.written(write.request(), write.floorBefore());
        if (outcome instanceof Outcome.Reserved(Reservation reservation)
                && write.meant() instanceof SeatCommand.Reserve asked) {
            history.reserved(asked, reservation);
            own.add(reservation);
        }
        if (outcome instanceof Outcome.ReservedSeveral(List<Reservation> reservations)) {
            reservations.forEach(each -> {
                history.reserved(new SeatCommand.Reserve(each.user(), each.seat(), each.slot()), each);
                own.add(each);
            });
        }
    }

    private void read() {
        SimulatedNode node = anyNode();
        Optional<Reservation> sought = history.anyAcknowledged(dice);
        long floorBefore = history.floor();
        // A read at the highest acknowledged index must be as fresh as a linearizable read.
        ReadLevel level = dice.nextInt(5) == 0 ? new ReadLevel.AtLeast(floorBefore) : new ReadLevel.Linearizable();
        long waited = expectAnswer(() -> finished(false));
        world.timeline().in(dice.nextLong(TRAVEL_MICROS_MAX), () -> {
            if (!node.isUp()) {
                answer(waited, node, () -> finished(false));
                return;
            }
            world.log().line(name + " reads at " + node.id() + ": " + level);
            node.read(level, sought, DEADLINE_MICROS)
                    .thenAccept(result -> answer(waited, node, () -> seen(result, floorBefore, sought)));
        });
    }

    private void seen(ReadResult<History.Seen> result, long floorBefore, Optional<Reservation> sought) {
        world.log().line(name + " sees " + result);
        switch (result) {
            case ReadResult.Value<History.Seen>(History.Seen seen, long appliedIndex) -> {
                history.read(seen, floorBefore, sought.isPresent() && history.isAcknowledged(sought.get()));
                finished(true);
            }
            case ReadResult.NotConfirmed<History.Seen> notConfirmed -> finished(false);
            case ReadResult.Busy<History.Seen> busy -> finished(false);
        }
    }

    /** Starts a timeout that runs {@code otherwise} if no answer arrives in time. */
    private long expectAnswer(Runnable otherwise) {
        awaited += 1;
        long waited = awaited;
        world.timeline().in(PATIENCE_MICROS, () -> {
            if (waited == awaited) {
                awaited += 1;
                otherwise.run();
            }
        });
        return waited;
    }

    /** Delivers an answer after a network delay, unless the client has stopped waiting for it. */
    private void answer(long waited, SimulatedNode node, Runnable arrives) {
        world.timeline().at(node.clock().micros() + dice.nextLong(TRAVEL_MICROS_MAX), () -> {
            if (waited == awaited) {
                awaited += 1;
                arrives.run();
            }
        });
    }

    private SimulatedNode anyNode() {
        List<SimulatedNode> nodes = targets.get();
        return nodes.get(dice.nextInt(nodes.size()));
    }
}
