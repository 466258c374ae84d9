package dlsms.sim;

import java.util.random.RandomGenerator;

/**
 * The users, screens and gates of a branch that requires proof of presence and has group rooms. They choose each
 * command from the state of a random node, which may be stale, like a page that was loaded a while ago.
 */
final class PresenceClients {
    static final String NAME = "regular";

    private static final int CALLERS = 2;
    private static final long THINK_MICROS_MAX = 60_000;
    private static final long IDLE_MICROS = 100_000;
    private static final long TIMEOUT_MICROS = 2_000_000;

    private final World world;
    private final RandomGenerator random;
    private final RetryingProposer proposer;
    private final PresenceCommandGenerator generator;

    // A counter for each caller, used to ignore answers that arrive after the caller has moved on.
    private final long[] turns = new long[CALLERS];

    PresenceClients(World world, RandomGenerator dice) {
        this.world = world;
        this.random = dice;
        this.proposer = new RetryingProposer(NAME, world, dice);
        this.generator = new PresenceCommandGenerator(dice);
    }

    void start() {
        for (int caller = 0; caller < CALLERS; caller++) {
            scheduleAction(IDLE_MICROS, caller, 0);
        }
    }

    void stop() {
        proposer.stop();
    }

    private void scheduleAction(long micros, int caller, long turn) {
        world.timeline().scheduleIn(micros, () -> {
            if (turns[caller] == turn && !proposer.isStopped()) {
                turns[caller] += 1;
                act(caller, turn + 1);
            }
        });
    }

    private void act(int caller, long turn) {
        SimulatedNode node = proposer.anyNode();
        if (!node.isUp() || !PresenceCommandGenerator.isReady(node.state())) {
            scheduleAction(IDLE_MICROS, caller, turn);
            return;
        }
        ClientCommandGenerator.ClientCommand wish =
                generator.next(node.state(), world.invariants().timing().now());
        scheduleAction(TIMEOUT_MICROS, caller, turn);
        proposer.propose(
                wish.actor(),
                wish.command(),
                outcome -> scheduleAction(random.nextLong(THINK_MICROS_MAX), caller, turn));
    }
}
