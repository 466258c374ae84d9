package dlsms.integration.projection;

import java.util.List;

/**
 * The result of comparing PostgreSQL with the state.
 *
 * @param index the log index at which both were compared
 * @param rows the number of rows compared, including those of the audit log
 * @param differences descriptions of the first {@link #DIFFERENCES_MAX} differences
 * @param omittedDifferenceCount the number of further differences
 */
public record VerificationReport(long index, long rows, List<String> differences, long omittedDifferenceCount) {

    /** The maximum number of differences that a report describes. */
    public static final int DIFFERENCES_MAX = 100;
}
