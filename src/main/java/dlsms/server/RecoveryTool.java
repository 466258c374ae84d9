package dlsms.server;

import dlsms.core.seat.Policy;
import dlsms.core.statemachine.SeatMachine;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.Recovery;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksLogStore;
import dlsms.core.storage.SeatStore;
import dlsms.core.storage.StoppedNode;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.NodeId;
import java.nio.file.Path;
import java.util.List;

/** The recovery steps that an operator runs on each surviving node after a majority has been permanently lost. */
public final class RecoveryTool {

    private static final int ENTRIES_BYTES_MAX = 4 << 20;

    private final Path data;
    private final StoppedNode here;

    /**
     * Reads the data of the stopped node.
     *
     * @throws FatalCondition if it can't be read, or the node is running
     */
    public RecoveryTool(Path data) {
        this.data = data;
        this.here = FailureExplainer.run(() -> StoppedNode.of(data));
        if (here.node().isEmpty() || here.cluster().isEmpty()) {
            throw FatalCondition.usage("data folder " + data + " knows no cluster yet: there is nothing to go on with");
        }
    }

    /** Returns this node's entry for the {@code --survivors} option. */
    public String position() {
        return here.node() + "=" + here.last();
    }

    /** Returns a human-readable description of the node's cluster and members. */
    public List<String> standing() {
        return List.of(
                "cluster " + here.cluster().orElseThrow(),
                "members " + here.members(),
                "nothing was changed: give this first line and those of all other survivors to --survivors,"
                        + " with commas");
    }

    /**
     * The planned recovery of this node.
     *
     * @param lines a description to show before the operator confirms
     * @param done whether the recovery has already been carried out
     */
    public record Plan(Survivors survivors, String cluster, List<String> lines, boolean done) {}

    /**
     * Plans the recovery without changing anything.
     *
     * @throws FatalCondition if the list of survivors is invalid
     */
    public Plan plan(String survivorsText) {
        Survivors survivors = Survivors.parse(survivorsText);
        boolean done = here.formerClusters().stream()
                .anyMatch(former -> here.cluster().orElseThrow().equals(survivors.clusterAfter(former)));
        if (done) {
            return new Plan(
                    survivors, here.cluster().orElseThrow(), List.of("this was done already: start the node"), true);
        }
        survivors.objection(here).ifPresent(objection -> {
            throw FatalCondition.usage(objection);
        });
        String cluster = survivors.clusterAfter(here.cluster().orElseThrow());
        NodeId newest = survivors.newest();
        String role = leads(survivors)
                ? here.node() + " has the newest log and goes on with all that it has"
                : newest + " has the newest log and goes on; " + here.node() + " gets everything from it";
        return new Plan(
                survivors,
                cluster,
                List.of(
                        role + ", in cluster " + cluster + " of "
                                + survivors.logs().keySet(),
                        "given up for good: " + survivors.lost(here.members())
                                + "; what was acknowledged and only they had is lost"),
                false);
    }

    private boolean leads(Survivors survivors) {
        return survivors.newest().value().equals(here.node());
    }

    /** Carries out the plan and returns a human-readable summary. */
    public String carryOut(Plan plan) {
        return FailureExplainer.run(() -> {
            if (!leads(plan.survivors())) {
                Recovery.follow(data, here, plan.cluster());
                return "start " + here.node() + " as usual, once "
                        + plan.survivors().newest() + " runs";
            }
            AppliedState applied = Recovery.lead(
                    data, here, plan.cluster(), plan.survivors().membersAfter(here.members()), RecoveryTool::applyAll);
            return DataTools.describeNextIds(applied) + "\nstart " + here.node() + " as usual";
        });
    }

    private static void applyAll(RocksDatabase database) {
        var log = new RocksLogStore(database);
        var machine = new SeatMachine(new SeatStore(database), Policy.DEFAULT);
        List<LogEntry> entries = log.read(new LogReadRequest(machine.appliedIndex() + 1, ENTRIES_BYTES_MAX));
        while (!entries.isEmpty()) {
            machine.apply(entries);
            entries = log.read(new LogReadRequest(machine.appliedIndex() + 1, ENTRIES_BYTES_MAX));
        }
    }
}
