package dlsms.integration.sheet.limits;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Tracks the size of a table being exported, to check that it stays within the import limits. Not thread-safe. */
public final class ImportableSize {

    /** The maximum number of bytes that {@code PackedLines} needs for a row's number and its index entry. */
    private static final int ROW_OVERHEAD_BYTES = 12;

    private int rowCount;
    private long totalBytes;

    /** Adds a row. If the table is now too large to be imported again, returns the import's error message. */
    public Optional<String> add(List<String> cells) {
        rowCount += 1;
        totalBytes += ROW_OVERHEAD_BYTES + String.join(",", cells).getBytes(StandardCharsets.UTF_8).length;
        if (rowCount > FileLimit.ROWS.max()) {
            return Optional.of(FileLimit.ROWS.errorMessage());
        }
        return totalBytes > FileLimit.TEXT_BYTES.max()
                ? Optional.of("it has too much text (limit textBytesMax)")
                : Optional.empty();
    }
}
