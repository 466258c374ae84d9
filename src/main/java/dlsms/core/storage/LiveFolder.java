package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.node.DiskException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Tracks which database in a data folder is live, by a small pointer file. The next database, {@link #staged}, can be
 * built alongside until {@link #switchOver} makes it live. Only the main loop's thread switches; any thread may read.
 */
final class LiveFolder {

    private static final String POINTER = "current";
    private static final String FIRST = "db";
    private static final Pattern NAME = Pattern.compile("db(?:-([1-9][0-9]{0,17}))?");

    private final Path dataDir;
    private volatile long number;

    /** Creates an instance that doesn't know the live database until {@link #confirm} is called. */
    LiveFolder(Path dataDir) {
        this.dataDir = dataDir;
    }

    /**
     * Determines the live database without writing anything.
     *
     * @throws CorruptDataException in the same cases as {@link #confirm}
     */
    static LiveFolder asItIs(Path dataDir) {
        var folders = new LiveFolder(dataDir);
        folders.number = folders.read();
        return folders;
    }

    private long read() {
        Path pointer = dataDir.resolve(POINTER);
        try {
            String name = Files.readString(pointer, StandardCharsets.US_ASCII).strip();
            if (!NAME.matcher(name).matches() || !Files.isDirectory(dataDir.resolve(name))) {
                throw new CorruptDataException(pointer + " names no database: " + name);
            }
            return numberOf(name);
        } catch (NoSuchFileException e) {
            if (number > 0) {
                throw new CorruptDataException(pointer + " is gone, which named " + name(number), e);
            }
            return 0;
        } catch (IOException e) {
            throw new DiskException(pointer + " can't be read: " + e, e);
        }
    }

    /**
     * Like {@link #asItIs}, but also works if the live database can't be determined: the staged database gets a higher
     * number than any existing database.
     */
    static LiveFolder forReplacing(Path dataDir) {
        var folders = new LiveFolder(dataDir);
        for (Path file : FolderFiles.list(dataDir)) {
            folders.number =
                    Math.max(folders.number, numberOf(file.getFileName().toString()));
        }
        return folders;
    }

    /** Returns whether the folder contains a node's data. */
    static boolean holdsData(Path dataDir) {
        return Files.isDirectory(dataDir)
                && FolderFiles.list(dataDir).stream()
                        .map(file -> file.getFileName().toString())
                        .anyMatch(name -> name.equals(POINTER) || numberOf(name) >= 0);
    }

    /** Returns the names of leftover databases and temporary files. */
    List<String> leftovers() {
        return FolderFiles.list(dataDir).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> numberOf(name) >= 0 && numberOf(name) != number
                        || name.startsWith(FolderFiles.DISCARDED)
                        || name.endsWith(".new"))
                .toList();
    }

    /** Deletes all databases and returns their names. */
    List<String> empty() {
        FolderFiles.discard(dataDir.resolve(POINTER));
        var names = new ArrayList<String>();
        for (Path file : FolderFiles.list(dataDir)) {
            String name = file.getFileName().toString();
            if (numberOf(name) >= 0) {
                FolderFiles.discard(file);
                names.add(name);
            }
        }
        clean();
        return names;
    }

    /** Returns the path of the live database. */
    Path live() {
        return dataDir.resolve(name(number));
    }

    /** Returns the path of the staged database, which may later become live. */
    Path staged() {
        return dataDir.resolve(name(number + 1));
    }

    private static String name(long number) {
        return number == 0 ? FIRST : FIRST + "-" + number;
    }

    /** Returns the number in a database's name, or -1 if this is not the name of a database. */
    private static long numberOf(String name) {
        var matcher = NAME.matcher(name);
        if (!matcher.matches()) {
            return -1;
        }
        return matcher.group(1) == null ? 0 : Long.parseLong(matcher.group(1));
    }

    /** Writes the new pointer file for {@link #commit}, without switching yet. */
    Path prepare() {
        FolderOwner.keep(dataDir); // if a tool is killed after the switch, it must leave no files owned by root
        FolderFiles.syncFolder(staged());
        return FolderFiles.prepare(dataDir.resolve(POINTER), name(number + 1) + "\n");
    }

    /** Switches to the staged database, atomically. */
    void commit(Path prepared) {
        FolderFiles.move(prepared, dataDir.resolve(POINTER));
        // Incremented before the sync, which may fail: the newly live database must not be treated as staged.
        number += 1;
        FolderFiles.syncFolder(dataDir);
    }

    /** Makes the staged database live. The old database is kept until {@link #clean}. */
    void switchOver() {
        commit(prepare());
    }

    /**
     * Determines the live database and durably rewrites the pointer file, because an earlier write may have become
     * visible and then failed.
     *
     * @throws CorruptDataException if the pointer names no database or a missing one, or has disappeared
     */
    void confirm() {
        number = read();
        if (number > 0) {
            Path prepared = FolderFiles.prepare(dataDir.resolve(POINTER), name(number) + "\n");
            FolderFiles.move(prepared, dataDir.resolve(POINTER));
            FolderFiles.syncFolder(dataDir);
        }
    }

    /** @throws CorruptDataException if the live database, which was open before, has disappeared */
    void requireLive() {
        if (Files.notExists(live().resolve("CURRENT"))) {
            throw new CorruptDataException("the database " + live() + " is gone");
        }
    }

    /** Deletes all databases except the live and the staged one, and the remains of an interrupted switch. */
    void clean() {
        for (Path file : FolderFiles.list(dataDir)) {
            String name = file.getFileName().toString();
            long found = numberOf(name);
            boolean old = found >= 0 && found != number && found != number + 1;
            if (old) {
                FolderFiles.discard(file);
            } else if (name.endsWith(".new") || name.startsWith(FolderFiles.DISCARDED)) {
                FolderFiles.delete(file);
            }
        }
    }
}
