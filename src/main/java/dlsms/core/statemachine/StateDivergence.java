package dlsms.core.statemachine;

import dlsms.engine.node.StateReport;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A mismatch between this node's state and that of other nodes.
 *
 * @param index a log index at which the event hashes differ
 * @param outvoted true if a majority of the voters agree on a different hash, so this node is the wrong one
 */
public record StateDivergence(long index, boolean outvoted) {

    /**
     * Compares the hashes that nodes reported for the same log indexes. A minority can never outvote the majority, even
     * if it includes the leader.
     *
     * @param own this node's hashes, by log index
     * @param voters the other voters' reports; a voter without a report counts for neither side
     * @param voterCount the number of voters, including this node if it is a voter
     */
    public static Optional<StateDivergence> find(
            SortedMap<Long, Long> own, Collection<StateReport> voters, int voterCount) {
        Optional<StateDivergence> found = Optional.empty();
        for (Map.Entry<Long, Long> checkpoint : own.entrySet()) {
            SortedMap<Long, Integer> others = countOtherHashes(checkpoint, voters);
            if (others.values().stream().anyMatch(count -> count > voterCount / 2)) {
                return Optional.of(new StateDivergence(checkpoint.getKey(), true));
            }
            if (!others.isEmpty()) {
                found = Optional.of(new StateDivergence(checkpoint.getKey(), false));
            }
        }
        return found;
    }

    /** Counts, for each hash that differs from this node's, the voters that reported it. */
    private static SortedMap<Long, Integer> countOtherHashes(
            Map.Entry<Long, Long> own, Collection<StateReport> voters) {
        SortedMap<Long, Integer> counts = new TreeMap<>();
        for (StateReport voter : voters) {
            Optional.ofNullable(voter.hashes().get(own.getKey()))
                    .filter(hash -> !hash.equals(own.getValue()))
                    .ifPresent(hash -> counts.merge(hash, 1, Integer::sum));
        }
        return counts;
    }
}
