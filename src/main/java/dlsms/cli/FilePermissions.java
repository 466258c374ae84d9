package dlsms.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** The permissions of files that contain secrets or personal data. */
final class FilePermissions {

    static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private FilePermissions() {}

    /** Restricts an existing file to its owner. Prints a warning on failure, for example if another user owns it. */
    static void restrictToOwner(Output output, Path file) {
        try {
            Files.setPosixFilePermissions(file, OWNER_ONLY.value());
        } catch (IOException e) {
            output.printNote("Check who can read " + file + ", because its permissions could not be changed: " + e);
        }
    }
}
