package dlsms.engine.node;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A report about the state of a node. The node sends it to the others about once a second.
 *
 * @param levelKnown the highest level that it knows; 0 for the first release
 * @param level the cluster's level as of {@code appliedIndex}
 * @param upgradeHold the newest instruction of an operator about upgrades that it knows, as one number
 * @param hashes hashes of all events up to an index, by index; the indexes are chosen so that other nodes report the
 *     same ones
 */
public record StateReport(
        int levelKnown, int level, long appliedIndex, long upgradeHold, SortedMap<Long, Long> hashes) {

    /** The report of a node that tells nothing. */
    public static final StateReport NONE = new StateReport(0, 0, 0, 0, new TreeMap<>());

    public StateReport {
        hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
    }
}
