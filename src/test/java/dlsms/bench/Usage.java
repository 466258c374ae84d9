package dlsms.bench;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * The resources that all servers together used in a window. NaN means unknown.
 *
 * @param leaderCpuSeconds the leader's CPU time; NaN if the leader changed
 * @param rssBytesMax the resident memory of the largest server at the end
 * @param threadSeconds the CPU time by thread group, of the threads that existed at the end
 */
record Usage(
        double cpuSeconds,
        double leaderCpuSeconds,
        double syncs,
        double entries,
        double sentBytes,
        double gcSeconds,
        double rssBytesMax,
        SortedMap<String, Double> threadSeconds) {

    static Usage between(List<Sample> before, List<Sample> after) {
        return new Usage(
                increase(before, after, Sample::cpuSeconds),
                leaderCpu(before, after),
                increase(before, after, Sample::syncs),
                increase(before, after, Sample::entries),
                increase(before, after, Sample::sentBytes),
                increase(before, after, Sample::gcSeconds),
                after.stream().mapToDouble(Sample::rssBytes).max().orElse(Double.NaN),
                threads(before, after));
    }

    /**
     * Scales the usage to another duration.
     *
     * @param factor the ratio of the new duration to the measured one
     */
    Usage times(double factor) {
        return new Usage(
                cpuSeconds * factor,
                leaderCpuSeconds * factor,
                syncs * factor,
                entries * factor,
                sentBytes * factor,
                gcSeconds * factor,
                rssBytesMax,
                scaled(threadSeconds, factor));
    }

    private static SortedMap<String, Double> scaled(SortedMap<String, Double> all, double factor) {
        var scaled = new TreeMap<String, Double>();
        all.forEach((group, seconds) -> scaled.put(group, seconds * factor));
        return scaled;
    }

    private static SortedMap<String, Double> threads(List<Sample> before, List<Sample> after) {
        var grown = new TreeMap<String, Double>();
        after.forEach(each -> each.threadSeconds().forEach((group, used) -> grown.merge(group, used, Double::sum)));
        // Clamp at zero, because a group's total drops when some of its threads exit.
        before.forEach(each -> each.threadSeconds()
                .forEach((group, used) -> grown.computeIfPresent(group, (same, all) -> Math.max(0, all - used))));
        return grown;
    }

    private static double increase(List<Sample> before, List<Sample> after, ToDoubleFunction<Sample> what) {
        double grown = sum(after, what) - sum(before, what);
        // A counter drops if its server restarts or a connection closes; the difference is then unknown.
        return grown < 0 ? Double.NaN : grown;
    }

    // Sums the samples. Returns NaN if there are none or any is NaN.
    private static double sum(List<Sample> samples, ToDoubleFunction<Sample> what) {
        double sum = samples.isEmpty() ? Double.NaN : 0;
        for (var each : samples) {
            sum += what.applyAsDouble(each);
        }
        return sum;
    }

    private static double leaderCpu(List<Sample> before, List<Sample> after) {
        for (int i = 0; i < after.size(); i++) {
            if (after.get(i).isLeader() && before.get(i).isLeader()) {
                return after.get(i).cpuSeconds() - before.get(i).cpuSeconds();
            }
        }
        return Double.NaN;
    }
}
