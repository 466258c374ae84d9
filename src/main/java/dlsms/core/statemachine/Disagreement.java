package dlsms.core.statemachine;

import dlsms.engine.node.StateReport;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where this node's state is another one than other nodes'.
 *
 * @param index up to which the events differ
 * @param outvoted a majority of the voters agree on another state: this node is the one that is wrong
 */
public record Disagreement(long index, boolean outvoted) {

    /**
     * Compares what was told of the same indexes. No minority of nodes, the leader among them, can make a majority
     * believe that it is wrong.
     *
     * @param own hashes by index
     * @param voters what the other voters tell; who tells nothing counts for nobody
     * @param votersInAll this node too, if it is one
     */
    public static Optional<Disagreement> find(
            SortedMap<Long, Long> own, Collection<StateReport> voters, int votersInAll) {
        Optional<Disagreement> found = Optional.empty();
        for (Map.Entry<Long, Long> mark : own.entrySet()) {
            SortedMap<Long, Integer> others = othersAt(mark, voters);
            if (others.values().stream().anyMatch(count -> count > votersInAll / 2)) {
                return Optional.of(new Disagreement(mark.getKey(), true));
            }
            if (!others.isEmpty()) {
                found = Optional.of(new Disagreement(mark.getKey(), false));
            }
        }
        return found;
    }

    /** How many tell each other hash. */
    private static SortedMap<Long, Integer> othersAt(Map.Entry<Long, Long> own, Collection<StateReport> voters) {
        SortedMap<Long, Integer> counts = new TreeMap<>();
        for (StateReport voter : voters) {
            Optional.ofNullable(voter.hashes().get(own.getKey()))
                    .filter(hash -> !hash.equals(own.getValue()))
                    .ifPresent(hash -> counts.merge(hash, 1, Integer::sum));
        }
        return counts;
    }
}
