package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.port.DiskException;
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
public final class LiveFolder {

    private static final String POINTER_FILE = "current";
    private static final String BASE_NAME = "db";
    private static final Pattern NAME_PATTERN = Pattern.compile("db(?:-([1-9][0-9]{0,17}))?");

    private final Path dataDir;
    private volatile long generation;

    /** Creates an instance that doesn't know the live database until {@link #resolveAndSync} is called. */
    LiveFolder(Path dataDir) {
        this.dataDir = dataDir;
    }

    /**
     * Determines the live database without writing anything.
     *
     * @throws CorruptDataException in the same cases as {@link #resolveAndSync}
     */
    public static LiveFolder inspect(Path dataDir) {
        var folders = new LiveFolder(dataDir);
        folders.generation = folders.readPointer();
        return folders;
    }

    private long readPointer() {
        Path pointer = dataDir.resolve(POINTER_FILE);
        try {
            String name = Files.readString(pointer, StandardCharsets.US_ASCII).strip();
            if (!NAME_PATTERN.matcher(name).matches() || !Files.isDirectory(dataDir.resolve(name))) {
                throw new CorruptDataException(pointer + " names no database: " + name);
            }
            return generationOf(name);
        } catch (NoSuchFileException e) {
            if (generation > 0) {
                throw new CorruptDataException(pointer + " is gone, which named " + folderName(generation), e);
            }
            return 0;
        } catch (IOException e) {
            throw new DiskException(pointer + " can't be read: " + e, e);
        }
    }

    /**
     * Creates an instance for replacing the folder's data. Unlike {@link #inspect}, this ignores the pointer file, so
     * it works even if that file is damaged. The staged database is numbered higher than all existing databases.
     */
    public static LiveFolder forReplacing(Path dataDir) {
        var folders = new LiveFolder(dataDir);
        for (Path file : FolderFiles.list(dataDir)) {
            folders.generation =
                    Math.max(folders.generation, generationOf(file.getFileName().toString()));
        }
        return folders;
    }

    /** Returns whether the folder contains a node's data. */
    public static boolean hasData(Path dataDir) {
        return Files.isDirectory(dataDir)
                && FolderFiles.list(dataDir).stream()
                        .map(file -> file.getFileName().toString())
                        .anyMatch(name -> name.equals(POINTER_FILE) || generationOf(name) >= 0);
    }

    /** @throws WrongDataFolderException if the folder contains no node's data */
    public static void requireData(Path dataDir) {
        if (!hasData(dataDir)) {
            throw new WrongDataFolderException("data folder " + dataDir + " holds no data");
        }
    }

    /** Returns the names of leftover databases and temporary files. */
    List<String> listLeftovers() {
        return FolderFiles.list(dataDir).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> generationOf(name) >= 0 && generationOf(name) != generation
                        || name.startsWith(FolderFiles.DISCARDED_PREFIX)
                        || name.endsWith(".new"))
                .toList();
    }

    /** Deletes all databases and returns their names. */
    List<String> deleteAll() {
        FolderFiles.discard(dataDir.resolve(POINTER_FILE));
        var names = new ArrayList<String>();
        for (Path file : FolderFiles.list(dataDir)) {
            String name = file.getFileName().toString();
            if (generationOf(name) >= 0) {
                FolderFiles.discard(file);
                names.add(name);
            }
        }
        deleteLeftovers();
        return names;
    }

    /** Returns the path of the live database. */
    public Path live() {
        return dataDir.resolve(folderName(generation));
    }

    /** Returns the path of the staged database, which may later become live. */
    public Path staged() {
        return dataDir.resolve(folderName(generation + 1));
    }

    /**
     * Creates a data folder with a durable copy of the live database, which must be closed. RocksDB's table files never
     * change once they are written, so they are hard-linked.
     */
    public void copyLiveInto(Path newDataDir) {
        Path copy = newDataDir.resolve(BASE_NAME);
        try {
            Files.createDirectories(copy);
            for (Path file : FolderFiles.list(live())) {
                Path target = copy.resolve(file.getFileName());
                if (file.toString().endsWith(".sst")) {
                    Files.createLink(target, file);
                } else {
                    FolderFiles.copy(file, target);
                }
            }
        } catch (IOException e) {
            throw new DiskException(live() + " can't be copied: " + e, e);
        }
        FolderFiles.syncFolder(copy);
        FolderFiles.syncFolder(newDataDir);
    }

    private static String folderName(long number) {
        return number == 0 ? BASE_NAME : BASE_NAME + "-" + number;
    }

    /** Returns the number in a database's name, or -1 if this is not the name of a database. */
    private static long generationOf(String name) {
        var matcher = NAME_PATTERN.matcher(name);
        if (!matcher.matches()) {
            return -1;
        }
        return matcher.group(1) == null ? 0 : Long.parseLong(matcher.group(1));
    }

    /** Writes the new pointer file for {@link #commitSwitch}, without switching yet. */
    Path prepareSwitch() {
        FolderOwner.restoreOwnership(
                dataDir); // if a tool is killed after the switch, it must leave no files owned by root
        FolderFiles.syncFolder(staged());
        return FolderFiles.writeTemporary(dataDir.resolve(POINTER_FILE), folderName(generation + 1) + "\n");
    }

    /** Switches to the staged database, atomically. */
    void commitSwitch(Path tempPointerFile) {
        FolderFiles.move(tempPointerFile, dataDir.resolve(POINTER_FILE));
        // Increment the generation before syncing. Otherwise a failed sync would leave this object treating the new
        // live database as the staged one.
        generation += 1;
        FolderFiles.syncFolder(dataDir);
    }

    /** Makes the staged database live. The old database is kept until {@link #deleteLeftovers}. */
    public void switchOver() {
        commitSwitch(prepareSwitch());
    }

    /**
     * Determines the live database and durably rewrites the pointer file. The existing file may be readable but not
     * durable, if an earlier switch failed while syncing it.
     *
     * @throws CorruptDataException if the pointer file has disappeared, or doesn't name an existing database
     */
    void resolveAndSync() {
        generation = readPointer();
        if (generation > 0) {
            Path tempPointerFile =
                    FolderFiles.writeTemporary(dataDir.resolve(POINTER_FILE), folderName(generation) + "\n");
            FolderFiles.move(tempPointerFile, dataDir.resolve(POINTER_FILE));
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
    public void deleteLeftovers() {
        for (Path file : FolderFiles.list(dataDir)) {
            String name = file.getFileName().toString();
            long fileGeneration = generationOf(name);
            boolean isObsolete =
                    fileGeneration >= 0 && fileGeneration != generation && fileGeneration != generation + 1;
            if (isObsolete) {
                FolderFiles.discard(file);
            } else if (name.endsWith(".new") || name.startsWith(FolderFiles.DISCARDED_PREFIX)) {
                FolderFiles.delete(file);
            }
        }
    }
}
