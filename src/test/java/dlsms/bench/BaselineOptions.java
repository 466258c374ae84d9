package dlsms.bench;

import dlsms.bench.MorningSite.Version;
import dlsms.process.PastVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for comparing this checkout's nodes with another commit's, or with default nodes. Not thread-safe. */
final class BaselineOptions {
    @Option(
            names = "--against",
            paramLabel = "COMMIT",
            description =
                    "builds that commit too, measures its nodes and this checkout's in turns, and prints the ratios")
    private Optional<String> commit = Optional.empty();

    @Option(names = "--against-plain", description = "the same with nodes that are started without any --node-option")
    private boolean plain;

    boolean isEnabled() {
        return commit.isPresent() || plain;
    }

    /** @throws IllegalArgumentException if this clone doesn't have the commit, or a workload can't be compared */
    void check(List<String> workloads) {
        if (isEnabled()) {
            commit.ifPresent(name -> version());
            if (!LibraryWorkloads.NAMES.containsAll(workloads) && !workloads.contains(Morning.NAME)) {
                throw new IllegalArgumentException("--against measures only morning and " + LibraryWorkloads.NAMES);
            }
        }
    }

    private PastVersion version() {
        String name = commit.orElseThrow();
        return PastVersion.find(name)
                .orElseThrow(() -> new IllegalArgumentException("--against: this clone has no commit " + name));
    }

    /** Starts the five nodes to compare with and prints what is compared. Builds the commit on first use. */
    Nodes start(Connections connections, List<String> nodeOptions) {
        if (commit.isEmpty()) {
            return Nodes.startPlain(connections);
        }
        return Nodes.start(connections, plain ? List.of() : nodeOptions, announceVersion());
    }

    /** Returns this checkout, followed by the version to compare with, if any. Builds the commit on first use. */
    List<Version> versions(List<String> nodeOptions) {
        Version current = Version.current(nodeOptions);
        if (commit.isEmpty()) {
            return plain ? List.of(current, new Version("plain", current.home(), List.of())) : List.of(current);
        }
        PastVersion past = announceVersion();
        String name = past.commit().substring(0, 7);
        return List.of(current, new Version(name, past.trainedHome(), plain ? List.of() : nodeOptions));
    }

    private PastVersion announceVersion() {
        PastVersion version = version();
        System.out.println("comparing this checkout, " + PastVersion.describeCheckout() + ", with " + version.title());
        return version;
    }

    /**
     * @param both this checkout's nodes, followed by the nodes to compare with
     * @param way the value of {@code --through}
     */
    static List<AlternatingComparison.Lane> lanes(List<Nodes> both, String workload, String way, int connections) {
        var lanes = new ArrayList<AlternatingComparison.Lane>();
        for (Nodes nodes : both) {
            var library = new BenchLibrary(nodes, nodes.route(way, connections));
            lanes.add(new AlternatingComparison.Lane(
                    workload + " " + way, nodes, LibraryWorkloads.of(workload, library), way));
        }
        return lanes;
    }
}
