package dlsms.server.conversion;

import dlsms.core.codec.CommandCodec;
import dlsms.core.model.value.Level;
import dlsms.engine.raft.NodeId;
import dlsms.server.exit.FailureExplainer;
import dlsms.server.exit.FatalCondition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The operator's steps for converting a stopped cluster. Failures are reported as {@link FatalCondition}. */
public final class ConversionTool {

    private static final String NOT_NEEDED = "this folder needs no conversion, or is converted already: start the node";

    private final StoppedFolder folder;

    /**
     * Reads the data of the stopped node.
     *
     * @throws FatalCondition if it can't be read, or the node is running
     */
    public ConversionTool(Path dataDir) {
        this.folder = FailureExplainer.run(() -> StoppedFolder.read(dataDir));
    }

    /** Returns this node's entry for {@code --positions}, followed by lines for the operator. */
    public List<String> describe() {
        if (!needsConversion()) {
            return List.of(NOT_NEEDED);
        }
        return List.of(
                folder.position().toString(),
                "level " + folder.level().number() + ", members " + folder.members(),
                "nothing was changed: give this first line and those of all other members to --positions, with commas");
    }

    private boolean needsConversion() {
        return folder.level().isOutdated();
    }

    /**
     * Converts the folder, if this node has applied the most.
     *
     * @param confirmation receives a description of the result before it takes effect, and throws to cancel it
     * @return what the operator does next
     */
    public String convert(String positionsText, Consumer<List<String>> confirmation) {
        return convert(positionsText, confirmation, step -> {});
    }

    /** Like {@link #convert(String, Consumer)}, and reports each step. */
    String convert(String positionsText, Consumer<List<String>> confirmation, Consumer<FolderConversion.Step> steps) {
        if (!needsConversion()) {
            return NOT_NEEDED;
        }
        var positions = ClusterPositions.parse(positionsText, folder.members(), folder.position());
        NodeId self = folder.position().node();
        NodeId chosen = positions.mostApplied().node();
        if (!chosen.equals(self)) {
            throw FatalCondition.usage("run this command on " + chosen + ", which has applied the most. " + self
                    + " gets the data from it when it starts");
        }
        var observer = new FolderConversion.Observer() {
            @Override
            public void onStep(FolderConversion.Step step) {
                steps.accept(step);
            }

            @Override
            public void onDecided(int commandCount, List<FolderConversion.RefusedCommand> refused) {
                confirmation.accept(describeResult(positions, commandCount, refused));
            }
        };
        return FailureExplainer.run(() -> {
            new FolderConversion(folder, positions, observer).run();
            return "converted: start " + self + ", and then the other nodes, all with this release";
        });
    }

    private List<String> describeResult(
            ClusterPositions positions, int commandCount, List<FolderConversion.RefusedCommand> refused) {
        var lines = new ArrayList<String>();
        lines.add(
                folder.position().node() + " goes from level " + folder.level().number() + " to level "
                        + Level.OLDEST.number() + ", and the other nodes get its data");
        lines.add("commands that no node had applied: " + commandCount + ", of which this release refuses "
                + refused.size());
        refused.forEach(each -> lines.add(
                "refused: " + each.time() + " " + CommandCodec.describe(each.request()) + ": " + each.reason()));
        List<NodeId> newerLogs = positions.nodesWithNewerLogs();
        if (!newerLogs.isEmpty()) {
            lines.add("dropped: the entries that only the logs of " + newerLogs + " have");
        }
        if (!refused.isEmpty() || !newerLogs.isEmpty()) {
            lines.add("these were not acknowledged, unless the power failed or a member has lost its data. To let the"
                    + " old release decide them, cancel now, start it on all nodes, and stop it when it is idle");
        }
        return lines;
    }
}
