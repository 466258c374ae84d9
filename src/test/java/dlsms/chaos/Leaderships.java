package dlsms.chaos;

import dlsms.process.RealCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extracts leadership changes from the nodes' logs, across all restarts. */
final class Leaderships {
    private static final Pattern START = Pattern.compile("event=starting ");
    private static final Pattern ROLE =
            Pattern.compile("event=role node=(\\S+) role=(\\S+) leader=(\\S+) term=(\\d+) ");

    private Leaderships() {}

    /**
     * Returns the log line of each leader that stepped down although nobody else had been elected. That also happens
     * when a busy machine delays the followers or the disk, so only a measurement on an idle machine may expect none.
     */
    static List<String> unforcedStepDowns(RealCluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> unforcedStepDowns(
                        node.tailOfLog(Integer.MAX_VALUE).lines().toList())
                        .stream())
                .toList();
    }

    /** @param log the log lines of one node */
    static List<String> unforcedStepDowns(List<String> log) {
        var found = new ArrayList<String>();
        String leads = "";
        for (String line : log) {
            Matcher role = ROLE.matcher(line);
            if (START.matcher(line).find()) {
                leads = "";
            } else if (role.find()) {
                if (role.group(4).equals(leads) && !role.group(2).equals("LEADER")) {
                    found.add(line);
                }
                leads = role.group(2).equals("LEADER") ? role.group(4) : "";
            }
        }
        return found;
    }
}
