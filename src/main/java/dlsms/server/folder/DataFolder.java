package dlsms.server.folder;

import dlsms.core.storage.FolderOwner;
import dlsms.engine.port.DiskException;
import dlsms.server.exit.FailureExplainer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** Creates the data folder with owner-only permissions, because it contains the token secret and password hashes. */
public final class DataFolder {

    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private DataFolder() {}

    /**
     * Creates the folder if it doesn't exist. An existing folder is left unchanged; any problems are reported when it
     * is opened.
     */
    public static void create(Path folder) {
        try {
            if (Files.notExists(folder)) {
                FolderOwner.createWithInheritedOwner(folder, () -> {
                    Files.createDirectories(folder.toAbsolutePath().getParent());
                    Files.createDirectory(folder, OWNER_ONLY);
                });
            }
        } catch (IOException e) {
            var failure = new DiskException("data folder " + folder + " can't be made: " + e, e);
            throw FailureExplainer.explain(FolderOwner.explain(folder, failure));
        }
    }
}
