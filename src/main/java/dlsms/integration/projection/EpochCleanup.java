package dlsms.integration.projection;

import java.util.List;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** Deletes the rows of obsolete epochs in batches. An epoch is one generation of rows; see {@link Rebuild}. */
final class EpochCleanup {

    private static final List<String> TABLES = Stream.concat(
                    Stream.of("branches", "areas"), RecordTable.ALL.stream().map(RecordTable::tableName))
            .toList();

    private static final String DELETE = """
            DELETE FROM projection.%1$s WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM projection.%1$s WHERE epoch > :after AND epoch < :before LIMIT :max))""";

    private EpochCleanup() {}

    /**
     * Deletes at most {@code max} rows of the epochs strictly between {@code after} and {@code before}.
     *
     * @return false if no such rows were left
     */
    static boolean deleteBatch(Handle handle, long after, long before, int max) {
        int remaining = max;
        for (String table : TABLES) {
            remaining -= handle.createUpdate(DELETE.formatted(table))
                    .bind("after", after)
                    .bind("before", before)
                    .bind("max", remaining)
                    .execute();
            if (remaining <= 0) {
                return true;
            }
        }
        return remaining < max;
    }
}
