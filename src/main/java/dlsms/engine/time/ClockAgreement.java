package dlsms.engine.time;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The time on which a majority of the clocks agree, as an offset from the local monotonic clock.
 *
 * @param clocks the number of clocks that agree. Nodes whose release doesn't report its clock are counted as agreeing
 */
public record ClockAgreement(long offsetMicros, int clocks) {

    /**
     * The clocks of the voters.
     *
     * @param own reading of the node's own clock, if the node votes
     * @param others readings of the other voters' clocks
     * @param silent number of voters whose release doesn't report its clock
     * @param voters number of all voters, including those that can't be reached
     */
    public record Clocks(Optional<ClockReading> own, List<ClockReading> others, int silent, int voters) {

        /** Returns whether enough clocks answered for a majority. */
        public boolean isMajority() {
            return own.stream().count() + others.size() + silent > voters / 2;
        }
    }

    /**
     * Finds the agreed time with Marzullo's algorithm. Each reading is an interval that contains the true time if the
     * clock is correct. The clocks agree if the intervals of a majority overlap. The agreed time is then the median of
     * the readings, so an outlier has no influence.
     *
     * <p>Nodes whose release doesn't report its clock are counted towards the largest group of overlapping intervals.
     * If two groups are equally large, the group with this node's own clock is chosen.
     *
     * @param skewMicrosMax clocks that differ by more than this don't agree
     */
    public static Optional<ClockAgreement> of(Clocks clocks, long skewMicrosMax) {
        if (!clocks.isMajority()) {
            return Optional.empty();
        }
        List<ClockReading> allReadings = new ArrayList<>(clocks.others());
        clocks.own().ifPresent(allReadings::add);
        List<ClockReading> agreeingReadings = largestOverlap(allReadings, clocks.own(), skewMicrosMax / 2);
        int agreeingCount = agreeingReadings.size() + clocks.silent();
        if (agreeingReadings.isEmpty() || agreeingCount <= clocks.voters() / 2) {
            return Optional.empty();
        }
        // If there is a majority even without the nodes that don't report their clocks, use the median of all readings.
        // That median is the same on every node, and always lies within the range of the agreeing readings.
        boolean hasReportingMajority = agreeingReadings.size() > clocks.voters() / 2;
        return Optional.of(
                new ClockAgreement(median(hasReportingMajority ? allReadings : agreeingReadings), agreeingCount));
    }

    /**
     * Returns the largest group of readings whose intervals overlap. An overlap always begins where one of its
     * intervals begins, so it is enough to test the start of each interval.
     */
    private static List<ClockReading> largestOverlap(
            List<ClockReading> allReadings, Optional<ClockReading> own, long toleranceMicros) {
        List<ClockReading> largestGroup = List.of();
        for (ClockReading first : allReadings) {
            long point = first.minOffsetMicros() - toleranceMicros;
            List<ClockReading> overlapping = allReadings.stream()
                    .filter(each -> each.minOffsetMicros() - toleranceMicros <= point)
                    .filter(each -> each.maxOffsetMicros() + toleranceMicros >= point)
                    .toList();
            boolean winsTie = own.isPresent() && overlapping.contains(own.get()) && !largestGroup.contains(own.get());
            if (overlapping.size() > largestGroup.size() || overlapping.size() == largestGroup.size() && winsTie) {
                largestGroup = overlapping;
            }
        }
        return largestGroup;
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
