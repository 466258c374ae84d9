package dlsms.core.storage;

import dlsms.engine.port.DiskException;
import java.nio.file.Path;
import java.util.List;

/**
 * Deletes the databases in a stopped node's data folder, and keeps other files. At its next start the node gets a new
 * disk id, and the cluster sends it the state.
 */
public final class FolderRebuild {

    private FolderRebuild() {}

    /**
     * Deletes the databases. They are renamed first, so no partial state can remain.
     *
     * @return the names of the deleted databases
     * @throws DataFolderLockedException if a node is running there
     * @throws WrongDataFolderException if there is no data
     * @throws DiskException if they can't be deleted
     */
    public static List<String> deleteDatabases(Path dataDir) {
        LiveFolder.requireData(dataDir);
        return FolderLock.withLock(dataDir, () -> new LiveFolder(dataDir).deleteAll());
    }
}
