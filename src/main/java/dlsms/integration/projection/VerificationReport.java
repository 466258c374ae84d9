package dlsms.integration.projection;

import java.util.List;

/**
 * The result of a comparison of PostgreSQL with the state.
 *
 * @param index both were looked at as of this entry
 * @param rows that were compared, the audit log's among them
 * @param differences in words, the first {@link #DIFFERENCES_MAX}
 * @param more further ones
 */
public record VerificationReport(long index, long rows, List<String> differences, long more) {

    /** That are named. */
    public static final int DIFFERENCES_MAX = 100;
}
