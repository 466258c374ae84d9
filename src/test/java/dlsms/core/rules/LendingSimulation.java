package dlsms.core.rules;

import dlsms.core.codec.Request;
import dlsms.core.model.Policy;
import java.util.Random;

/** Applies the commands of a {@link LendingGenerator} to a {@link LendingFixture}, and lets time pass. */
public final class LendingSimulation {

    public static final Policy POLICY = LendingGenerator.POLICY;

    public final LendingFixture fixture;

    private final Random random;
    private final LendingGenerator generator;

    public LendingSimulation(long seed) {
        random = new Random(seed);
        generator = new LendingGenerator(random);
        fixture = new LendingFixture(POLICY, generator.setup());
    }

    /** Lets time pass, and applies the next command. */
    public Request step() {
        Library library = fixture.library;
        CommandGenerator.GeneratedCommand drawn = generator.next(library.state, library.now());
        library.later(drawn.delay());
        library.does(drawn.actor(), drawn.command());
        if (random.nextBoolean()) {
            fixture.book().precomputeDrawOrders();
        }
        return new Request("", drawn.actor(), drawn.command());
    }
}
