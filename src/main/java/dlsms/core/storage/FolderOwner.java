package dlsms.core.storage;

import dlsms.engine.port.DiskException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Changes the owner of files in a data folder to the folder's owner. Operators run the tools as root, but the node runs
 * as its own user, which must be able to write these files. Thread-safe.
 */
public final class FolderOwner {

    private static final String ROOT = "root";
    private static final String PROCESS_USER = System.getProperty("user.name");

    private FolderOwner() {}

    /** Creates the folder and its missing parents. New folders inherit the owner of the nearest existing ancestor. */
    public static void createWithInheritedOwner(Path folder, FolderCreator creator) throws IOException {
        Path ancestor = nearestExistingPath(folder);
        creator.create();
        for (Path created = folder.toAbsolutePath(); !created.equals(ancestor); created = created.getParent()) {
            copyOwner(created, ancestor);
        }
    }

    public interface FolderCreator {

        void create() throws IOException;
    }

    /**
     * Transfers root-owned files in the folder to the folder's owner, if this process runs as root and has permission.
     */
    static void restoreOwnership(Path dataDir) {
        if (!ROOT.equals(PROCESS_USER)) {
            return;
        }
        try (Stream<Path> files = Files.walk(dataDir)) {
            for (Path file : files.toList()) {
                copyOwner(file, dataDir);
            }
        } catch (IOException | UncheckedIOException e) {
            // The failure is ignored, because the tool has finished its real work. If the node later can't use a file,
            // the node's error message names the file and its owner.
            return;
        }
    }

    // Changes the owner of {@code file} to that of {@code reference}. Symbolic links are not followed, because the
    // folder's owner could have planted one.
    private static void copyOwner(Path file, Path reference) throws IOException {
        if (!ROOT.equals(PROCESS_USER)) {
            return;
        }
        PosixFileAttributes target = attributeView(reference).readAttributes();
        PosixFileAttributes current = attributeView(file).readAttributes();
        // Change only files that root owns. On some mounted disks the data folder itself belongs to root, and without
        // this check the node's own files would be transferred to root.
        if (ROOT.equals(current.owner().getName()) && !target.owner().equals(current.owner())) {
            attributeView(file).setGroup(target.group());
            attributeView(file).setOwner(target.owner());
        }
    }

    private static PosixFileAttributeView attributeView(Path file) throws IOException {
        var view = Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (view == null) {
            throw new IOException(file + " is on a file system without owners");
        }
        return view;
    }

    /**
     * Returns a more helpful exception if the folder contains an inaccessible file owned by another user; otherwise
     * returns {@code failure}.
     */
    public static RuntimeException explain(Path dataDir, RuntimeException failure) {
        return failure instanceof DiskException
                ? describeOwnerProblem(dataDir)
                        .<RuntimeException>map(reason -> new DiskException(reason, failure))
                        .orElse(failure)
                : failure;
    }

    /** Describes the first file that is unusable because another user owns it, and how to fix that. */
    private static Optional<String> describeOwnerProblem(Path dataDir) {
        Path ancestor = nearestExistingPath(dataDir);
        var finder = new ForeignFileFinder();
        try {
            int depth = ancestor.equals(dataDir.toAbsolutePath()) ? Integer.MAX_VALUE : 0;
            Files.walkFileTree(ancestor, Set.of(), depth, finder);
        } catch (IOException e) {
            return Optional.empty(); // the disk itself is failing
        }
        return finder.problem.map(
                problem -> "data folder " + dataDir + " can't be used: " + problem + ", and this process runs as "
                        + PROCESS_USER + " (as root: chown -R " + PROCESS_USER + ": " + dataDir + ")");
    }

    /** Finds the first file that belongs to another user and that this process can't read and write. */
    private static final class ForeignFileFinder extends SimpleFileVisitor<Path> {

        private Optional<String> problem = Optional.empty();

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
            return inspect(folder);
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            return inspect(file);
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException reason) throws IOException {
            return inspect(file);
        }

        private FileVisitResult inspect(Path file) throws IOException {
            if (Files.isSymbolicLink(file) || Files.isReadable(file) && Files.isWritable(file)) {
                return FileVisitResult.CONTINUE;
            }
            String owner = attributeView(file).readAttributes().owner().getName();
            if (owner.equals(PROCESS_USER)) {
                return FileVisitResult.CONTINUE;
            }
            problem = Optional.of(file + " belongs to " + owner);
            return FileVisitResult.TERMINATE;
        }
    }

    /** Returns the folder, or its nearest existing parent. */
    private static Path nearestExistingPath(Path folder) {
        Path ancestor = folder.toAbsolutePath();
        while (Files.notExists(ancestor) && ancestor.getParent() != null) {
            ancestor = ancestor.getParent();
        }
        return ancestor;
    }
}
