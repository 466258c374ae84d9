package dlsms.core.statemachine;

import dlsms.engine.port.StateReport;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A mismatch between this node's state and that of other nodes.
 *
 * @param index a log index at which the event hashes differ
 * @param isOutvoted true if a majority of the voters agree on a different hash, so this node is the wrong one
 */
public record StateDivergence(long index, boolean isOutvoted) {

    /**
     * Compares the hashes that nodes reported for the same log indexes. A minority can never outvote the majority, even
     * if it includes the leader.
     *
     * @param local this node's hashes, by log index
     * @param voterReports the other voters' reports; a voter without a report counts for neither side
     * @param voterCount the number of voters, including this node if it is a voter
     */
    public static Optional<StateDivergence> find(
            SortedMap<Long, Long> local, Collection<StateReport> voterReports, int voterCount) {
        Optional<StateDivergence> divergence = Optional.empty();
        for (Map.Entry<Long, Long> checkpoint : local.entrySet()) {
            SortedMap<Long, Integer> voterCountsByHash = countOtherHashes(checkpoint, voterReports);
            if (voterCountsByHash.values().stream().anyMatch(count -> count > voterCount / 2)) {
                return Optional.of(new StateDivergence(checkpoint.getKey(), true));
            }
            if (!voterCountsByHash.isEmpty()) {
                divergence = Optional.of(new StateDivergence(checkpoint.getKey(), false));
            }
        }
        return divergence;
    }

    /** Counts, for each hash that differs from this node's, the voters that reported it. */
    private static SortedMap<Long, Integer> countOtherHashes(
            Map.Entry<Long, Long> local, Collection<StateReport> voterReports) {
        SortedMap<Long, Integer> counts = new TreeMap<>();
        for (StateReport voter : voterReports) {
            Optional.ofNullable(voter.hashes().get(local.getKey()))
                    .filter(hash -> !hash.equals(local.getValue()))
                    .ifPresent(hash -> counts.merge(hash, 1, Integer::sum));
        }
        return counts;
    }
}
