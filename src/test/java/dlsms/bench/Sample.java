package dlsms.bench;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The resources that one server process has used since its start. NaN means unknown.
 *
 * @param isLeader whether the server is the leader or primary
 * @param rssBytes the current resident memory
 * @param sentBytes the bytes sent over the currently open connections
 * @param syncs the number of synced log writes
 * @param entries the number of entries in those writes
 * @param gcSeconds the total of garbage collection pauses
 * @param threadSeconds the CPU time by thread group; empty if unknown
 */
record Sample(
        String node,
        boolean isLeader,
        double cpuSeconds,
        double rssBytes,
        double sentBytes,
        double syncs,
        double entries,
        double gcSeconds,
        SortedMap<String, Double> threadSeconds) {

    static Sample unknown(String node) {
        double nan = Double.NaN;
        return new Sample(node, false, nan, nan, nan, nan, nan, nan, new TreeMap<>());
    }
}
