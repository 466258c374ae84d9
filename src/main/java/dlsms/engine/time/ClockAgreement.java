package dlsms.engine.time;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The time on which a majority of the clocks agree, as an offset from the local monotonic clock.
 *
 * @param clocks the number of clocks that agree
 */
public record ClockAgreement(long offsetMicros, int clocks) {

    /**
     * The clocks of the voters.
     *
     * @param own reading of the node's own clock, if the node votes
     * @param others readings of the other voters' clocks
     * @param voters number of all voters, including those that can't be reached
     */
    public record Clocks(Optional<ClockReading> own, List<ClockReading> others, int voters) {

        /** Returns whether enough clocks answered for a majority. */
        public boolean isMajority() {
            return own.stream().count() + others.size() > voters / 2;
        }
    }

    /**
     * Finds the agreed time with Marzullo's algorithm. Each reading is an interval that contains the true time if the
     * clock is correct. The clocks agree if the intervals of a majority overlap. The agreed time is then the median of
     * the readings, so an outlier has no influence.
     *
     * @param skewMicrosMax clocks that differ by more than this don't agree
     */
    public static Optional<ClockAgreement> of(Clocks clocks, long skewMicrosMax) {
        List<ClockReading> allReadings = new ArrayList<>(clocks.others());
        clocks.own().ifPresent(allReadings::add);
        int agreeingCount = largestOverlap(allReadings, skewMicrosMax / 2);
        if (agreeingCount <= clocks.voters() / 2) {
            return Optional.empty();
        }
        // The median of all readings is the same on every node, and always lies within the range of those that agree.
        return Optional.of(new ClockAgreement(median(allReadings), agreeingCount));
    }

    /**
     * Returns the size of the largest group of readings whose intervals overlap. An overlap always begins where one of
     * its intervals begins, so it is enough to test the start of each interval.
     */
    private static int largestOverlap(List<ClockReading> allReadings, long toleranceMicros) {
        int largest = 0;
        for (ClockReading first : allReadings) {
            long point = first.minOffsetMicros() - toleranceMicros;
            long overlapping = allReadings.stream()
                    .filter(each -> each.minOffsetMicros() - toleranceMicros <= point)
                    .filter(each -> each.maxOffsetMicros() + toleranceMicros >= point)
                    .count();
            largest = Math.max(largest, (int) overlapping);
        }
        return largest;
    }

    private static long median(List<ClockReading> readings) {
        List<ClockReading> sorted = readings.stream()
                .sorted(Comparator.comparingLong(ClockReading::offsetMicros))
                .toList();
        long lower = sorted.get((sorted.size() - 1) / 2).offsetMicros();
        long upper = sorted.get(sorted.size() / 2).offsetMicros();
        return lower + (upper - lower) / 2;
    }
}
