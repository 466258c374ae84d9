package dlsms.engine.port;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A node's state report, sent to its peers about once a second.
 *
 * @param levelKnown the highest level that the node supports; 0 in {@link #NONE}
 * @param level the cluster's level as of {@code appliedIndex}
 * @param upgradeHold the latest change of the upgrade hold (set or lifted) that the node knows, encoded as one number
 * @param hashes rolling event hashes by log index; all nodes choose the same indexes, so that the hashes can be
 *     compared
 */
public record StateReport(
        int levelKnown, int level, long appliedIndex, long upgradeHold, SortedMap<Long, Long> hashes, HeapUsage heap) {

    /** The empty report, used for a node that reports nothing. */
    public static final StateReport NONE = new StateReport(0, 0, 0, 0, new TreeMap<>());

    public StateReport {
        hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
    }

    public StateReport(int levelKnown, int level, long appliedIndex, long upgradeHold, SortedMap<Long, Long> hashes) {
        this(levelKnown, level, appliedIndex, upgradeHold, hashes, HeapUsage.UNKNOWN);
    }

    public StateReport with(HeapUsage usage) {
        return new StateReport(levelKnown, level, appliedIndex, upgradeHold, hashes, usage);
    }
}
