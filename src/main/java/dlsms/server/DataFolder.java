package dlsms.server;

import dlsms.core.storage.FolderOwner;
import dlsms.engine.node.DiskException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** Creates the data folder with owner-only permissions, because it contains the token secret and password hashes. */
final class DataFolder {

    private static final FileAttribute<?> FOR_THE_OWNER =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private DataFolder() {}

    /**
     * Creates the folder if it doesn't exist. An existing folder is left unchanged; any problems are reported when it
     * is opened.
     */
    static void make(Path folder) {
        try {
            if (Files.notExists(folder)) {
                FolderOwner.makeAlike(folder, () -> {
                    Files.createDirectories(folder.toAbsolutePath().getParent());
                    Files.createDirectory(folder, FOR_THE_OWNER);
                });
            }
        } catch (IOException e) {
            var failure = new DiskException("data folder " + folder + " can't be made: " + e, e);
            throw FailureExplainer.explain(FolderOwner.explain(folder, failure));
        }
    }
}
