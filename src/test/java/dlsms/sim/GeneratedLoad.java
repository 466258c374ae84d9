package dlsms.sim;

import dlsms.core.rules.CommandGenerator;
import dlsms.core.rules.Library;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Cluster;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Sends the commands of a generator: its setup one command at a time, then random commands from several callers. */
final class GeneratedLoad {

    private static final int CALLERS_MAX = 4;
    private static final long IDLE_MICROS = 50_000;

    private final World world;
    private final CommandGenerator generator;
    private final Questions questions;
    private final Deque<SeatCommand> setup;
    private final int callers;

    GeneratedLoad(World world, CommandGenerator generator, RandomGenerator dice) {
        this.world = world;
        this.generator = generator;
        this.questions = new Questions("generator", world, dice);
        this.setup = new ArrayDeque<>(generator.setup());
        // A single caller gets more commands accepted, because each is generated from the state after the previous one.
        this.callers = dice.nextBoolean() ? 1 : dice.nextInt(2, CALLERS_MAX + 1);
        var secret = new byte[32];
        dice.nextBytes(secret);
        setup.addFirst(new SeatCommand.InitializeCluster(new Cluster("simulated", secret)));
    }

    void start() {
        // The generators expect to start on the same day as in the property tests.
        skip(Duration.between(now(), Library.MORNING));
        setUp();
    }

    void stop() {
        questions.stop();
    }

    private void setUp() {
        if (!setup.isEmpty()) {
            questions.insist(Actor.SYSTEM, setup.poll(), this::setUp);
            return;
        }
        for (int caller = 0; caller < callers; caller++) {
            sendNext();
        }
    }

    private void sendNext() {
        if (!questions.isStopped()) {
            currentState().ifPresentOrElse(this::send, () -> world.timeline().in(IDLE_MICROS, this::sendNext));
        }
    }

    private void send(SeatState state) {
        CommandGenerator.Drawn drawn = generator.next(state, now());
        skip(drawn.pause());
        // Like the services, propose nothing that the cluster's level can't store.
        SeatCommand command = drawn.command().storedAt(state.level());
        if (command.since().compareTo(state.level()) <= 0) {
            questions.insist(drawn.actor(), command, this::sendNext);
        } else {
            world.timeline().in(0, this::sendNext);
        }
    }

    /** Returns the newest state of a running node, if it contains all acknowledged commands. */
    private Optional<SeatState> currentState() {
        return world.nodes().values().stream()
                .filter(SimulatedNode::isUp)
                .max(Comparator.comparingLong(node -> node.standing().appliedIndex()))
                .filter(node -> node.standing().appliedIndex()
                        >= world.invariants().history().floor())
                .map(SimulatedNode::state);
    }

    private void skip(Duration time) {
        if (time.isPositive()) {
            world.log().line("skip " + time);
            world.invariants().history().time().skip(time);
        }
    }

    private Instant now() {
        return world.invariants()
                .punctuality()
                .now()
                .plus(world.invariants().history().time().skipped());
    }
}
