package dlsms.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClockReadingsTest {

    private static final long SECOND = 1_000_000;

    private final ClockReadings readings = new ClockReadings(new ClockReadings.Limits(3_600 * SECOND, 500));

    @Test
    void roundTripTimeBoundsTheError() {
        // Sent at 10 s and answered at 10.4 s, so the peer's clock showed 100 s at some point in between.
        ClockReading reading = ClockReading.of(10 * SECOND, 10 * SECOND + 400_000, 100 * SECOND);
        assertThat(reading.offsetMicros()).isEqualTo(90 * SECOND - 200_000);
        assertThat(reading.errorMicros()).isEqualTo(200_000);
    }

    @Test
    void mostPreciseReadingIsUsed() {
        readings.add(ClockReading.of(0, 10_000, 50 * SECOND));
        readings.add(ClockReading.of(SECOND, SECOND + 900_000, 51 * SECOND + 450_000));
        assertThat(readings.best(2 * SECOND))
                .hasValueSatisfying(best -> assertThat(best.errorMicros()).isBetween(5_000L, 7_000L));
    }

    @Test
    void readingsContradictedByTheNewestAreDiscarded() {
        readings.add(ClockReading.of(0, 1_000, 3_600 * SECOND));
        readings.add(ClockReading.of(SECOND, SECOND + 500_000, SECOND));
        assertThat(readings.best(2 * SECOND))
                .hasValueSatisfying(best -> assertThat(best.offsetMicros()).isBetween(-SECOND, SECOND));
    }

    @Test
    void readingLosesPrecisionWithAgeAndExpires() {
        readings.add(ClockReading.of(0, 0, 0));
        assertThat(readings.best(1_000 * SECOND))
                .hasValueSatisfying(best -> assertThat(best.errorMicros()).isEqualTo(SECOND / 2));
        assertThat(readings.best(3_601 * SECOND)).isEmpty();
    }
}
