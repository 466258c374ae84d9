package dlsms.sim;

import dlsms.core.model.Actor;
import dlsms.core.model.Cluster;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.CommandGenerator;
import dlsms.core.rules.Library;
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
    private final RetryingProposer proposer;
    private final Deque<LibraryCommand> setup;
    private final int callers;

    GeneratedLoad(World world, CommandGenerator generator, RandomGenerator dice) {
        this.world = world;
        this.generator = generator;
        this.proposer = new RetryingProposer("generator", world, dice);
        this.setup = new ArrayDeque<>(generator.setup());
        // A single caller gets more commands accepted, because each is generated from the state after the previous one.
        this.callers = dice.nextBoolean() ? 1 : dice.nextInt(2, CALLERS_MAX + 1);
        var secret = new byte[32];
        dice.nextBytes(secret);
        setup.addFirst(new LibraryCommand.InitializeCluster(new Cluster("simulated", secret)));
    }

    void start() {
        // The generators expect to start on the same day as in the property tests.
        skip(Duration.between(now(), Library.MORNING));
        setUp();
    }

    void stop() {
        proposer.stop();
    }

    private void setUp() {
        if (!setup.isEmpty()) {
            proposer.proposeUntilAnswered(Actor.SYSTEM, setup.poll(), this::setUp);
            return;
        }
        for (int caller = 0; caller < callers; caller++) {
            sendNext();
        }
    }

    private void sendNext() {
        if (!proposer.isStopped()) {
            currentState().ifPresentOrElse(this::send, () -> world.timeline().scheduleIn(IDLE_MICROS, this::sendNext));
        }
    }

    private void send(LibraryState state) {
        CommandGenerator.GeneratedCommand drawn = generator.next(state, now());
        skip(drawn.delay());
        // Like the services, propose nothing that the cluster's level can't store.
        LibraryCommand command = drawn.command();
        if (command.requiredLevel().compareTo(state.level()) <= 0) {
            proposer.proposeUntilAnswered(drawn.actor(), command, this::sendNext);
        } else {
            world.timeline().scheduleIn(0, this::sendNext);
        }
    }

    /** Returns the newest state of a running node, if it contains all acknowledged commands. */
    private Optional<LibraryState> currentState() {
        return world.nodes().values().stream()
                .filter(SimulatedNode::isUp)
                .max(Comparator.comparingLong(node -> node.observe().appliedIndex()))
                .filter(node -> node.observe().appliedIndex()
                        >= world.invariants().history().minVisibleIndex())
                .map(SimulatedNode::state);
    }

    private void skip(Duration time) {
        if (time.isPositive()) {
            world.log().add("skip " + time);
            world.invariants().history().time().skip(time);
        }
    }

    private Instant now() {
        return world.invariants()
                .timing()
                .now()
                .plus(world.invariants().history().time().skipped());
    }
}
