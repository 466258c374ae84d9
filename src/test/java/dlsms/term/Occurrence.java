package dlsms.term;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Something that happens now and then.
 *
 * @param perWeek how often it happens on average
 */
record Occurrence(String name, double perWeek, Consumer<Dice> happen) implements Participant {

    @Override
    public void act(Dice dice) {
        if (dice.percent(100 * perWeek / Duration.ofDays(7).dividedBy(SimulatedTerm.STEP))) {
            happen.accept(dice);
        }
    }
}
