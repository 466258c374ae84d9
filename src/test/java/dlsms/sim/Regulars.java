package dlsms.sim;

import java.util.random.RandomGenerator;

/**
 * The users, screens and gates of a branch that requires proof of presence and has group rooms. They choose each
 * command from the state of a random node, which may be stale, like a page that was loaded a while ago.
 */
final class Regulars {
    static final String NAME = "regular";

    private static final int AT_ONCE = 2;
    private static final long BETWEEN_MICROS_MAX = 60_000;
    private static final long IDLE_MICROS = 100_000;
    private static final long PATIENCE_MICROS = 2_000_000;

    private final World world;
    private final RandomGenerator dice;
    private final Questions questions;
    private final RegularWishes wishes;

    // A counter for each caller, used to ignore answers that arrive after the caller has moved on.
    private final long[] turns = new long[AT_ONCE];

    Regulars(World world, RandomGenerator dice) {
        this.world = world;
        this.dice = dice;
        this.questions = new Questions(NAME, world, dice);
        this.wishes = new RegularWishes(dice);
    }

    void start() {
        for (int caller = 0; caller < AT_ONCE; caller++) {
            actIn(IDLE_MICROS, caller, 0);
        }
    }

    void stop() {
        questions.stop();
    }

    private void actIn(long micros, int caller, long turn) {
        world.timeline().in(micros, () -> {
            if (turns[caller] == turn && !questions.isStopped()) {
                turns[caller] += 1;
                act(caller, turn + 1);
            }
        });
    }

    private void act(int caller, long turn) {
        SimulatedNode node = questions.anyNode();
        if (!node.isUp() || !RegularWishes.mayBegin(node.state())) {
            actIn(IDLE_MICROS, caller, turn);
            return;
        }
        Wishes.Wish wish =
                wishes.next(node.state(), world.invariants().punctuality().now());
        actIn(PATIENCE_MICROS, caller, turn);
        questions.ask(wish.actor(), wish.command(), outcome -> actIn(dice.nextLong(BETWEEN_MICROS_MAX), caller, turn));
    }
}
