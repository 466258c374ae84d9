package dlsms.feature.doctor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The findings of all nodes, sorted by topic and severity. Equal findings are merged into one line. */
public record Diagnosis(List<Line> lines) {

    /**
     * Default findings about backups and certificates. Each is shown only if no node reports on its topic, because it
     * is enough to configure backups or certificate monitoring on one node.
     */
    private static final List<Finding> DEFAULT_FINDINGS = List.of(
            CheckTopic.BACKUPS.warning(
                    "No node reports a backup. If backups are scheduled, make the first one, and check that the node's"
                            + " --backups names their folder.",
                    Remedy.SCHEDULE_BACKUPS),
            CheckTopic.CERTIFICATES.off("No certificate is monitored. See --tls and --front-certificate."));

    /** @param nodes empty if the finding concerns the cluster as a whole */
    public record Line(Finding finding, List<String> nodes) {}

    static Diagnosis of(List<Finding> clusterFindings, SortedMap<String, List<Finding>> findingsByNode) {
        var nodes = new LinkedHashMap<Finding, List<String>>();
        clusterFindings.forEach(finding -> nodes.put(finding, new ArrayList<>()));
        findingsByNode.forEach((node, findings) -> findings.forEach(finding ->
                nodes.computeIfAbsent(finding, first -> new ArrayList<>()).add(node)));
        Set<CheckTopic> enabledTopics = nodes.keySet().stream()
                .filter(finding -> finding.severity() != Finding.Severity.OFF)
                .map(Finding::topic)
                .collect(Collectors.toSet());
        DEFAULT_FINDINGS.stream()
                .filter(finding -> !enabledTopics.contains(finding.topic()))
                .forEach(finding -> nodes.put(finding, List.of()));
        return new Diagnosis(nodes.entrySet().stream()
                .map(each -> new Line(flagInconsistentConfig(each.getKey(), enabledTopics), each.getValue()))
                .sorted(Comparator.comparing(
                        Line::finding, Comparator.comparing(Finding::topic).thenComparing(Finding::severity)))
                .toList());
    }

    /**
     * Reports a problem if a feature is off on one node but on elsewhere. The feature would stop working whenever the
     * node that lacks it is the leader or handles the call.
     */
    private static Finding flagInconsistentConfig(Finding finding, Set<CheckTopic> enabledTopics) {
        return finding.severity() == Finding.Severity.OFF && enabledTopics.contains(finding.topic())
                ? finding.topic()
                        .problem(
                                finding.text() + " Other nodes use it, so give all nodes the same options.",
                                Remedy.ALIGN_OPTIONS)
                : finding;
    }
}
