package dlsms.term;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Something that happens now and then.
 *
 * @param perWeek how often it happens on average
 */
record RandomEvent(String name, double perWeek, Consumer<SeededRandom> action) implements Participant {

    private static final long STEPS_PER_WEEK = Duration.ofDays(7).dividedBy(SimulatedTerm.STEP);

    @Override
    public void act(SeededRandom dice) {
        if (dice.chance(100 * perWeek / STEPS_PER_WEEK)) {
            action.accept(dice);
        }
    }
}
