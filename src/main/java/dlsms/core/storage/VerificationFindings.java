package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects the results of a {@link FolderVerification}. Not thread-safe. */
final class VerificationFindings {

    private final SortedMap<String, Long> counts = new TreeMap<>();
    private final List<FolderVerification.Problem> problems = new ArrayList<>();
    private long problemCount;

    void increment(String description) {
        counts.merge(description, 1L, Long::sum);
    }

    void setCount(String description, long value) {
        counts.put(description, value);
    }

    void addProblem(ColumnFamily family, byte[] key, String description) {
        addProblem(family.label(), HexFormat.of().formatHex(key), description);
    }

    /** Adds a problem that doesn't concern a single record. */
    void addProblem(String location, String key, String description) {
        problemCount += 1;
        if (problems.size() < FolderVerification.PROBLEMS_MAX) {
            problems.add(new FolderVerification.Problem(location, key, description));
        }
    }

    /** Runs {@code check} and reports any data corruption exception as a problem with this record. */
    void runCheck(ColumnFamily family, byte[] key, Runnable check) {
        try {
            check.run();
        } catch (CorruptDataException | IllegalArgumentException | IllegalStateException e) {
            addProblem(family, key, String.valueOf(e.getMessage()));
        }
    }

    FolderVerification.Report toReport(List<String> leftovers) {
        return new FolderVerification.Report(new TreeMap<>(counts), List.copyOf(problems), problemCount, leftovers);
    }
}
