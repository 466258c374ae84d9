package dlsms.core.rules;

import dlsms.core.codec.Request;
import dlsms.core.seat.Policy;
import java.util.Random;

/** Applies the commands of a {@link LendingGenerator} to a {@link Term}, and lets time pass. */
public final class LendingWalk {

    static final Policy POLICY = LendingGenerator.POLICY;

    public final Term term;

    private final Random dice;
    private final LendingGenerator generator;

    public LendingWalk(long seed) {
        dice = new Random(seed);
        generator = new LendingGenerator(dice);
        term = new Term(POLICY, generator.setup());
    }

    /** Lets time pass, and applies the next command. */
    public Request step() {
        Library library = term.library;
        CommandGenerator.Drawn drawn = generator.next(library.state, library.now());
        library.later(drawn.pause());
        library.does(drawn.actor(), drawn.command());
        if (dice.nextBoolean()) {
            term.book().prepareOrders();
        }
        return new Request("", drawn.actor(), drawn.command());
    }
}
