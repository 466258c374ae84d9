package dlsms.stored;

import dlsms.process.ReleasedVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The folder and the backup of a single node, n1, with every kind of record that its release knows. The library is
 * written at a fixed date in the past, and compared at that date, so the fixture doesn't age.
 */
public final class StoredLibrary {

    static final String DATA_FOLDER = "data";
    static final String BACKUP_FILE = "library.backup";
    static final String RECORDING_FILE = "recording.json";

    private final Path folder;

    /**
     * What a release said about the library.
     *
     * @param time the time on its clock when it had stopped
     * @param issued the keys, secrets and addresses that it gave out, by name
     * @param answers the values that it answered; see {@link Answers}
     */
    record Recording(int level, String time, SortedMap<String, String> issued, SortedMap<String, String> answers) {}

    private StoredLibrary(Path folder) {
        this.folder = folder;
    }

    /** Returns a library that this release has founded and filled. */
    public static StoredLibrary of(ReleasedVersion version) {
        return upgradedThrough(List.of(version));
    }

    /** Returns a library in which each of the releases has made reservations, and which the last one has filled. */
    static StoredLibrary upgradedThrough(List<ReleasedVersion> versions) {
        String levels = versions.stream().map(version -> "" + version.level).collect(Collectors.joining("-"));
        return new StoredLibrary(FixtureCache.get(
                "library-" + levels,
                versions.getLast(),
                List.of(StoredLibraryWriter.class, LibraryContent.class, Answers.class),
                folder -> StoredLibraryWriter.write(versions, folder)));
    }

    public void copyTo(Path data) {
        FixtureCache.copyData(folder.resolve(DATA_FOLDER), data);
    }

    /** Returns the backup that the release made after its last write. The file must not be changed. */
    public Path backup() {
        return folder.resolve(BACKUP_FILE);
    }

    Recording recording() {
        return FixtureCache.readJson(folder.resolve(RECORDING_FILE), Recording.class);
    }
}
