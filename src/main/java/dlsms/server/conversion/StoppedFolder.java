package dlsms.server.conversion;

import dlsms.core.model.value.Level;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.FolderLock;
import dlsms.core.storage.LiveFolder;
import dlsms.core.storage.StoppedNodeSummary;
import dlsms.core.storage.WrongDataFolderException;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import java.nio.file.Path;
import java.util.function.Consumer;

/** The data folder of a stopped node, as it was when it was read. */
record StoppedFolder(Path dataDir, StoppedNodeSummary summary, AppliedState applied) {

    /** Reads the folder without changing it. Throws the same exceptions as {@link StoppedNodeSummary#of}. */
    static StoppedFolder read(Path dataDir) {
        LiveFolder.requireData(dataDir);
        return FolderLock.withLock(dataDir, () -> read(dataDir, LiveFolder.inspect(dataDir)));
    }

    private static StoppedFolder read(Path dataDir, LiveFolder folders) {
        return new StoppedFolder(dataDir, StoppedNodeSummary.read(folders), StoppedNodeSummary.readApplied(folders));
    }

    Level level() {
        return applied.level();
    }

    Membership members() {
        return summary.members();
    }

    NodePosition position() {
        return new NodePosition(new NodeId(summary.node()), applied.position().index(), summary.lastPosition());
    }

    /**
     * Runs {@code change} while the folder is locked.
     *
     * @throws WrongDataFolderException if the folder has changed since it was read
     */
    void change(Consumer<LiveFolder> change) {
        FolderLock.withLock(dataDir, () -> {
            LiveFolder folders = LiveFolder.inspect(dataDir);
            if (!read(dataDir, folders).equals(this)) {
                throw new WrongDataFolderException("data folder " + dataDir + " has changed meanwhile");
            }
            change.accept(folders);
            return folders;
        });
    }
}
