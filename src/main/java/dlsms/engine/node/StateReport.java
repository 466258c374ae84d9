package dlsms.engine.node;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A report about the state of a node, which it sends to its peers about once a second.
 *
 * @param levelKnown the highest level that the node supports; 0 for a release that sends no reports
 * @param level the cluster's level as of {@code appliedIndex}
 * @param upgradeHold the newest operator instruction about upgrades that the node knows, encoded as one number
 * @param hashes hashes of all events up to an index, by index; the indexes are chosen so that other nodes report the
 *     same ones
 */
public record StateReport(
        int levelKnown, int level, long appliedIndex, long upgradeHold, SortedMap<Long, Long> hashes) {

    /** The empty report, used for a node that reports nothing. */
    public static final StateReport NONE = new StateReport(0, 0, 0, 0, new TreeMap<>());

    public StateReport {
        hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
    }
}
