package dlsms.core.lot;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToIntFunction;

/**
 * Orders participants by priority, and randomly within a priority. The result depends only on the seed and on the
 * participants' ids and priorities, not on the order in which they are given. The seed must be unpredictable. Unlike
 * {@link DrawOrder}, this order is cheap enough to be recomputed for each batch of participants.
 */
public final class SeededOrder {

    private record Ranked<T>(int priority, long groupKey, long itemKey, T item) implements Comparable<Ranked<T>> {

        @Override
        public int compareTo(Ranked<T> other) {
            if (priority != other.priority) {
                return Integer.compare(other.priority, priority);
            }
            return groupKey == other.groupKey
                    ? Long.compare(itemKey, other.itemKey)
                    : Long.compare(groupKey, other.groupKey);
        }
    }

    private SeededOrder() {}

    /**
     * Returns the first {@code max} participants in order.
     *
     * @param id returns a different number for each participant
     * @param priority participants with higher values come first
     */
    public static <T> List<T> first(
            int max, long seed, List<T> participants, ToIntFunction<T> id, ToIntFunction<T> priority) {
        return first(max, seed, participants, id, id, priority);
    }

    /**
     * Returns the first {@code max} participants in order. Members of a group share one random rank.
     *
     * @param group returns the same number for all members of a group
     */
    public static <T> List<T> first(
            int max,
            long seed,
            List<T> participants,
            ToIntFunction<T> group,
            ToIntFunction<T> id,
            ToIntFunction<T> priority) {
        var topRanked = new PriorityQueue<Ranked<T>>(Comparator.reverseOrder());
        for (T item : participants) {
            var candidate = new Ranked<>(
                    priority.applyAsInt(item),
                    mix(mix(seed) ^ mix(group.applyAsInt(item))),
                    mix(seed ^ mix(id.applyAsInt(item))),
                    item);
            if (topRanked.size() < max) {
                topRanked.add(candidate);
            } else if (candidate.compareTo(topRanked.element()) < 0) {
                topRanked.remove();
                topRanked.add(candidate);
            }
        }
        return topRanked.stream().sorted().map(Ranked::item).toList();
    }

    /**
     * Applies the output function of SplitMix64 (Steele, Lea and Flood, 2014). It is a bijection, so there are no ties.
     */
    private static long mix(long value) {
        long once = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        long twice = (once ^ once >>> 27) * 0x94D049BB133111EBL;
        return twice ^ twice >>> 31;
    }
}
