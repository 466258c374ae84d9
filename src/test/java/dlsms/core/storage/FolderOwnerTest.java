package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.core.backup.Backup;
import dlsms.core.backup.Restore;
import dlsms.engine.raft.NodeId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that files created by root in another user's data folder belong to that user. Runs only as root. */
class FolderOwnerTest {

    private static final String USER = "nobody";

    @TempDir
    private Path folder;

    private Path data;

    @BeforeEach
    void giveAway() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can give files away");
        data = Files.createDirectory(folder.resolve("data"));
        Files.setOwner(
                data, data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
    }

    @Test
    void toolsRunAsRootPreserveTheFolderOwner() throws IOException {
        byte[] backup = backupOfANode();
        assertThat(owners()).as("a database was opened").containsExactly(USER);

        Restore.into(new Restore.Target(data, new NodeId("n1"), "", true), new ByteArrayInputStream(backup));
        assertThat(owners()).as("a backup was restored").containsExactly(USER);

        StoppedNodeSummary.of(data);
        assertThat(owners()).as("it was looked at").containsExactly(USER);

        FolderRebuild.deleteDatabases(data);
        assertThat(owners()).as("it was emptied").containsExactly(USER);
    }

    @Test
    void symbolicLinksAreNotFollowed() throws IOException {
        Path roots = Files.createFile(folder.resolve("of-root"));
        Files.createSymbolicLink(data.resolve("link"), roots);

        FolderOwner.restoreOwnership(data);

        assertThat(Files.getOwner(roots).getName()).isEqualTo("root");
    }

    @Test
    void filesInARootOwnedFolderKeepTheirOwner() throws IOException {
        Path mounted = Files.createDirectory(folder.resolve("mounted"));
        Path file = Files.createFile(mounted.resolve("lock"));
        Files.setOwner(file, Files.getOwner(data));

        FolderOwner.restoreOwnership(mounted);

        assertThat(Files.getOwner(file).getName()).isEqualTo(USER);
    }

    @Test
    void newFolderInheritsItsParentsOwner() throws IOException {
        Path made = data.resolve("a/b");

        FolderOwner.createWithInheritedOwner(made, () -> Files.createDirectories(made));

        assertThat(owners()).containsExactly(USER);
    }

    private byte[] backupOfANode() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var node = FilledDatabase.made(data, "n1");
                var backup = Backup.open(node.database, InstantSource.system())) {
            for (Optional<byte[]> next = backup.nextPiece(); next.isPresent(); next = backup.nextPiece()) {
                bytes.write(next.get());
            }
        }
        return bytes.toByteArray();
    }

    private TreeSet<String> owners() throws IOException {
        var owners = new TreeSet<String>();
        try (Stream<Path> files = Files.walk(data)) {
            files.forEach(file -> {
                try {
                    owners.add(Files.getOwner(file).getName());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
        return owners;
    }
}
