package dlsms.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Example-based tests of clock agreement. Each clock is given as its seconds ahead of the correct time. */
class ClockAgreementTest {

    private static final long SECOND = 1_000_000;
    private static final long HOUR = 3_600;
    private static final long APART_MAX = 60 * SECOND;

    @Test
    void oneClockAnHourOffDoesNotAffectTheAgreedTime() {
        assertThat(agreed(3, HOUR, 0, 0)).contains(0L);
        assertThat(agreed(3, 0, HOUR, 0)).contains(0L);
        assertThat(agreed(5, -HOUR, 1, 2, 3, HOUR)).contains(2L);
    }

    @Test
    void agreementNeedsAMajorityOfAllVoters() {
        assertThat(agreed(5, 0, 0)).isEmpty();
        assertThat(agreed(5, 0, 0, 0)).contains(0L);
        assertThat(agreed(5, 0, 0, HOUR)).isEmpty();
        assertThat(agreed(2, 0, HOUR)).isEmpty();
    }

    @Test
    void singleNodeUsesItsOwnClock() {
        assertThat(agreed(1, HOUR)).contains(HOUR);
    }

    @Test
    void closeClocksAgreeOnTheirMedian() {
        assertThat(agreed(3, 50, 0, 1)).contains(1L);
        assertThat(agreed(3, -50, 0, 50)).as("the same whoever is asked").contains(0L);
        assertThat(agreed(3, 0, -50, 50)).contains(0L);
        assertThat(agreed(3, 0, 100, 200)).as("a hundred seconds apart").isEmpty();
    }

    @Test
    void measurementErrorWidensTheTolerance() {
        var own = new ClockReading(0, 0, 0);
        var vague = new ClockReading(0, 90 * SECOND, 40 * SECOND);
        var exact = new ClockReading(0, 90 * SECOND, 0);
        assertThat(ClockAgreement.of(new ClockAgreement.Clocks(Optional.of(own), List.of(vague), 2), APART_MAX))
                .isPresent();
        assertThat(ClockAgreement.of(new ClockAgreement.Clocks(Optional.of(own), List.of(exact), 2), APART_MAX))
                .isEmpty();
    }

    @Test
    void readingsCountTowardsAMajorityEvenIfTheyDisagree() {
        assertThat(clocks(3, HOUR).isMajority()).isFalse();
        assertThat(clocks(3, HOUR, 0).isMajority()).isTrue();
    }

    /**
     * Returns the agreed offset in seconds.
     *
     * @param seconds the offset of each clock, starting with the node's own
     */
    private static Optional<Long> agreed(int voters, long... seconds) {
        return ClockAgreement.of(clocks(voters, seconds), APART_MAX).map(found -> found.offsetMicros() / SECOND);
    }

    private static ClockAgreement.Clocks clocks(int voters, long... seconds) {
        List<ClockReading> readings = LongStream.of(seconds)
                .mapToObj(each -> new ClockReading(0, each * SECOND, 1_000))
                .toList();
        return new ClockAgreement.Clocks(
                Optional.of(readings.getFirst()), readings.subList(1, readings.size()), voters);
    }
}
