package dlsms.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;

/**
 * Copies the files of a running PostgreSQL for a standby, between {@code pg_backup_start} and {@code pg_backup_stop}.
 * Skips the files that belong to the running process.
 */
record BaseBackup(Path from, Path to) {
    private static final Set<String> EMPTY_FOLDERS = Set.of(
            "pg_wal",
            "pg_replslot",
            "pg_dynshmem",
            "pg_notify",
            "pg_serial",
            "pg_snapshots",
            "pg_subtrans",
            "pg_stat_tmp");
    private static final Set<String> EXCLUDED_FILES = Set.of("postmaster.pid", "postmaster.opts", "pg_internal.init");

    /** @param primary a superuser's connection, which this method closes */
    void take(Connection primary) throws SQLException, IOException {
        try (primary;
                var statement = primary.createStatement()) {
            statement.execute("SELECT pg_backup_start('standby', true)");
            copy();
            try (var rows = statement.executeQuery("SELECT labelfile FROM pg_backup_stop(false)")) {
                rows.next();
                Files.writeString(to.resolve("backup_label"), rows.getString(1));
            }
        }
    }

    private void copy() throws IOException {
        Files.createDirectory(to, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                Files.createDirectories(target(folder));
                return EMPTY_FOLDERS.contains(from.relativize(folder).toString())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                copyFile(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                if (e instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw e;
            }
        });
    }

    // Copies a file unless the server has deleted it in the meantime, in which case WAL replay takes care of it.
    private void copyFile(Path file) {
        var name = file.getFileName().toString();
        if (EXCLUDED_FILES.contains(name) || name.startsWith("pgsql_tmp")) {
            return;
        }
        try {
            Files.copy(file, target(file));
        } catch (NoSuchFileException e) {
            return;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path target(Path source) {
        return to.resolve(from.relativize(source));
    }
}
