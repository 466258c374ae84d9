package dlsms.integration.projection;

import java.util.List;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Deletes the rows of obsolete epochs in batches. Each {@link Rebuild} writes a new generation of rows, called an
 * epoch.
 */
final class EpochCleanup {

    private static final List<String> TABLES = Stream.concat(
                    Stream.of("branches", "areas"), RecordTable.ALL.stream().map(RecordTable::tableName))
            .toList();

    private static final String DELETE = """
            DELETE FROM projection.%1$s WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM projection.%1$s WHERE epoch > :after AND epoch < :before
                ORDER BY epoch LIMIT :max))""";

    private EpochCleanup() {}

    /**
     * Deletes at most {@code rowsMax} rows of the epochs strictly between {@code afterEpoch} and {@code beforeEpoch}.
     *
     * @return false if no such rows were left
     */
    static boolean deleteBatch(Handle handle, long afterEpoch, long beforeEpoch, int rowsMax) {
        int remainingRows = rowsMax;
        for (String table : TABLES) {
            remainingRows -= handle.createUpdate(DELETE.formatted(table))
                    .bind("after", afterEpoch)
                    .bind("before", beforeEpoch)
                    .bind("max", remainingRows)
                    .execute();
            if (remainingRows <= 0) {
                return true;
            }
        }
        return remainingRows < rowsMax;
    }
}
