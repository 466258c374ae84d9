package dlsms.server.tools;

import dlsms.core.backup.Recovery;
import dlsms.core.model.Policy;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.FolderLock;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.LiveFolder;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksLogStore;
import dlsms.core.storage.StoppedNodeSummary;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.NodeId;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FailureExplainer;
import dlsms.server.exit.FatalCondition;
import java.nio.file.Path;
import java.util.List;

/** The recovery steps that an operator runs on each surviving node after a majority has been permanently lost. */
public final class RecoveryTool {

    private static final int READ_BYTES_MAX = 4 << 20;

    private final Path dataDir;
    private final StoppedNodeSummary node;

    /**
     * Reads the data of the stopped node.
     *
     * @throws FatalCondition if it can't be read or is too old, or the node is running
     */
    public RecoveryTool(Path dataDir) {
        this.dataDir = dataDir;
        this.node = FailureExplainer.run(() -> StoppedNodeSummary.of(dataDir));
        if (node.node().isEmpty() || node.cluster().isEmpty()) {
            throw FatalCondition.usage(
                    "data folder " + dataDir + " knows no cluster yet: there is nothing to go on with");
        }
        AppliedState applied = FailureExplainer.run(
                () -> FolderLock.withLock(dataDir, () -> StoppedNodeSummary.readApplied(LiveFolder.inspect(dataDir))));
        if (applied.level().isOutdated()) {
            throw new FatalCondition(
                    ExitCode.DATA_TOO_OLD,
                    "data folder " + dataDir + " has level " + applied.level().number() + ", for which this release"
                            + " has no rules. Recover the cluster with the release that wrote it, and then convert it"
                            + " (docs/running/upgrading.md)");
        }
    }

    /** Returns this node's entry for the {@code --survivors} option. */
    public String formatSurvivorEntry() {
        return node.node() + "=" + node.lastPosition();
    }

    /** Returns a human-readable description of the node's cluster and members. */
    public List<String> describeCluster() {
        return List.of(
                "cluster " + node.cluster().orElseThrow(),
                "members " + node.members(),
                "nothing was changed: give this first line and those of all other survivors to --survivors,"
                        + " with commas");
    }

    /**
     * The planned recovery of this node.
     *
     * @param lines a description to show before the operator confirms
     * @param isAlreadyDone whether the recovery has already been carried out
     */
    public record Plan(Survivors survivors, String clusterId, List<String> lines, boolean isAlreadyDone) {}

    /**
     * Plans the recovery without changing anything.
     *
     * @throws FatalCondition if the list of survivors is invalid
     */
    public Plan plan(String survivorsText) {
        Survivors survivors = Survivors.parse(survivorsText);
        boolean isAlreadyDone = node.formerClusterIds().stream()
                .anyMatch(formerClusterId ->
                        node.cluster().orElseThrow().equals(survivors.newClusterId(formerClusterId)));
        if (isAlreadyDone) {
            return new Plan(
                    survivors, node.cluster().orElseThrow(), List.of("this was done already: start the node"), true);
        }
        survivors.findProblem(node).ifPresent(problem -> {
            throw FatalCondition.usage(problem);
        });
        String clusterId = survivors.newClusterId(node.cluster().orElseThrow());
        NodeId mostUpToDateNode = survivors.mostUpToDateNode();
        String role = hasMostUpToDateLog(survivors)
                ? node.node() + " has the newest log and goes on with all that it has"
                : mostUpToDateNode + " has the newest log and goes on; " + node.node() + " gets everything from it";
        return new Plan(
                survivors,
                clusterId,
                List.of(
                        role + ", in cluster " + clusterId + " of "
                                + survivors.lastPositions().keySet(),
                        "given up for good: " + survivors.excludedMembers(node.members())
                                + "; what was acknowledged and only they had is lost"),
                false);
    }

    private boolean hasMostUpToDateLog(Survivors survivors) {
        return survivors.mostUpToDateNode().value().equals(node.node());
    }

    /** Carries out the plan and returns a human-readable summary. */
    public String execute(Plan plan) {
        return FailureExplainer.run(() -> {
            if (!hasMostUpToDateLog(plan.survivors())) {
                Recovery.recoverAsFollower(dataDir, node, plan.clusterId());
                return "start " + node.node() + " as usual, once "
                        + plan.survivors().mostUpToDateNode() + " runs";
            }
            AppliedState appliedState = Recovery.recoverAsLeader(
                    dataDir,
                    node,
                    plan.clusterId(),
                    plan.survivors().newMembership(node.members()),
                    RecoveryTool::applyAll);
            return DataTools.describeNextIds(appliedState) + "\nstart " + node.node() + " as usual";
        });
    }

    private static void applyAll(RocksDatabase database) {
        var log = new RocksLogStore(database);
        var machine = new LibraryMachine(new LibraryStore(database), Policy.DEFAULT);
        List<LogEntry> entries = log.read(new LogReadRequest(machine.appliedIndex() + 1, READ_BYTES_MAX));
        while (!entries.isEmpty()) {
            machine.apply(entries);
            entries = log.read(new LogReadRequest(machine.appliedIndex() + 1, READ_BYTES_MAX));
        }
    }
}
