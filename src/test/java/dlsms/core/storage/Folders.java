package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Helpers to copy, inspect and damage data folders. */
public final class Folders {

    private Folders() {}

    /** Copies a folder, even one in use. Skips files that RocksDB deletes during the copy. */
    static Path copy(Path source, Path target) throws IOException {
        for (Path file : all(source)) {
            try {
                Files.copy(file, target.resolve(source.relativize(file).toString()));
            } catch (NoSuchFileException e) {
                assertThat(file).doesNotExist();
            }
        }
        return target;
    }

    /** Returns all files and folders, parents first. Skips those that are deleted during the walk. */
    private static List<Path> all(Path folder) throws IOException {
        var found = new ArrayList<Path>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes attributes) {
                found.add(each);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path each, BasicFileAttributes attributes) {
                found.add(each);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path each, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    /** Returns the non-empty files with the given suffix, sorted by name. */
    static List<Path> files(Path folder, String ending) throws IOException {
        return all(folder).stream()
                .filter(file -> file.toString().endsWith(ending))
                .filter(file -> file.toFile().length() > 0)
                .sorted()
                .toList();
    }

    /** Returns the only non-empty write-ahead log. */
    static Path journal(Path folder) throws IOException {
        List<Path> journals = files(folder, ".log");
        assertThat(journals).hasSize(1);
        return journals.getFirst();
    }

    /** Returns the total size of all files in the folder. */
    static long bytes(Path folder) throws IOException {
        return all(folder).stream().mapToLong(file -> file.toFile().length()).sum();
    }

    /** Returns the names of the RocksDB folders in a data folder. */
    public static List<String> databases(Path folder) {
        return FolderFiles.list(folder).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.startsWith("db"))
                .toList();
    }

    static void flip(Path file, int at, int bits) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[at] ^= (byte) bits;
        Files.write(file, bytes);
    }

    static void cut(Path file, int length) throws IOException {
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
    }
}
