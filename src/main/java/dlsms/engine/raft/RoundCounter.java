package dlsms.engine.raft;

import java.util.random.RandomGenerator;

/**
 * Numbers the rounds in which a leader checks that its peers still follow it. The numbers only increase. Each Append
 * carries the latest number and the answer echoes it, which proves that the answer was sent after that round began.
 */
final class RoundCounter {

    private long lastRound;

    /** @param random picks the first number, so that an answer from before a restart doesn't match a new round */
    RoundCounter(RandomGenerator random) {
        lastRound = random.nextLong(1L << 62);
    }

    long nextRound() {
        return ++lastRound;
    }

    long lastRound() {
        return lastRound;
    }
}
