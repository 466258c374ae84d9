package dlsms.engine.time;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The time on which a majority of the clocks agree, as an offset from the local monotonic clock.
 *
 * @param clocks number of clocks that agree, including those that don't report their time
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
     * Finds the agreed time with Marzullo's algorithm. Each reading is an interval that contains the true time if that
     * clock is correct. The true time lies where the most intervals overlap, provided that they form a majority. The
     * result is the median clock, so a clock at the edge of the overlap has no influence.
     *
     * <p>A clock that doesn't report its time counts as agreeing with the largest group. If two groups are equally
     * large and both need such clocks for a majority, the group with the node's own clock wins.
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
        // Every node computes the same median over all clocks, and that median lies within the agreeing majority.
        boolean hasReportingMajority = agreeingReadings.size() > clocks.voters() / 2;
        return Optional.of(
                new ClockAgreement(median(hasReportingMajority ? allReadings : agreeingReadings), agreeingCount));
    }

    /**
     * Returns the largest group of overlapping readings. The overlap begins at the start of some interval, so only
     * those points are tried.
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
