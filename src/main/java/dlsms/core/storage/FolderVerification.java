package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.port.DiskException;
import dlsms.engine.port.NodeTooOldException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Verifies all data of a stopped node without changing it. Single use; not thread-safe. */
public final class FolderVerification {

    /** The maximum number of problems that a report lists; further problems are only counted. */
    public static final int PROBLEMS_MAX = 100;

    private FolderVerification() {}

    /**
     * A problem that the verification found.
     *
     * @param location the column family, or the part of the folder
     * @param key key of the record in hexadecimal digits; a name if it is not a record
     * @param description description in one line
     */
    public record Problem(String location, String key, String description) {

        @Override
        public String toString() {
            return location + " " + key + ": " + description;
        }
    }

    /**
     * The result of a verification.
     *
     * @param counts statistics by name, such as the number of records checked
     * @param problems the first {@value #PROBLEMS_MAX} problems
     * @param problemsFound the total number of problems
     * @param leftovers harmless leftover files, such as an incomplete snapshot
     */
    public record Report(
            SortedMap<String, Long> counts, List<Problem> problems, long problemsFound, List<String> leftovers) {

        /** Returns whether no problems were found. */
        public boolean isHealthy() {
            return problemsFound == 0;
        }

        /** Formats the report as human-readable lines: counts, leftovers and problems. */
        public List<String> lines() {
            var lines = new ArrayList<String>();
            counts.forEach((name, count) -> lines.add(name + " " + count));
            leftovers.forEach(each -> lines.add("leftover " + each));
            problems.forEach(each -> lines.add("PROBLEM " + each));
            if (problemsFound > problems.size()) {
                lines.add("PROBLEM and " + (problemsFound - problems.size()) + " more");
            }
            return lines;
        }
    }

    /** Verifies a folder without decoding the commands in the log. */
    public static Report verify(Path dataDir) {
        return verify(dataDir, command -> {});
    }

    /**
     * Verifies the folder, which takes as long as reading all of it. Damage is listed in the report.
     *
     * @param commandCheck throws if it can't decode a command from the log
     * @throws WrongDataFolderException if there is no data
     * @throws DataFolderLockedException if a node is running there
     * @throws DiskException if the disk can't be read
     * @throws NodeTooOldException if a later release wrote the data
     */
    public static Report verify(Path dataDir, Consumer<byte[]> commandCheck) {
        LiveFolder.requireData(dataDir);
        var findings = new VerificationFindings();
        List<String> leftovers = FolderLock.withLock(dataDir, () -> verifyFolder(dataDir, findings, commandCheck));
        return findings.toReport(leftovers);
    }

    private static List<String> verifyFolder(
            Path dataDir, VerificationFindings findings, Consumer<byte[]> commandCheck) {
        try {
            LiveFolder folders = LiveFolder.inspect(dataDir);
            verifyDatabase(folders.live(), findings, commandCheck);
            return folders.listLeftovers();
        } catch (CorruptDataException e) {
            findings.addProblem("folder", dataDir.toString(), e.getMessage());
            return List.of();
        }
    }

    private static void verifyDatabase(
            Path databasePath, VerificationFindings findings, Consumer<byte[]> commandCheck) {
        try (RocksFolder folder = RocksFolder.readOnly(databasePath)) {
            try {
                folder.verifyChecksums();
            } catch (CorruptDataException e) {
                findings.addProblem("tables", databasePath.toString(), e.getMessage());
            }
            new MetaVerification(folder, findings).verify();
            new LogVerification(folder, findings, commandCheck).verify();
            new StateVerification(folder, findings).verify();
        }
    }
}
