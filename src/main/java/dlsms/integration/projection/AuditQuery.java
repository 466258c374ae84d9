package dlsms.integration.projection;

import java.time.Instant;
import java.util.Optional;

/**
 * A search in the audit log.
 *
 * @param until the end of the time range, exclusive
 * @param user matches rows that this user caused or is the subject of; empty matches all
 * @param seat matches rows about the seat with this number; empty matches all
 * @param words words that must all occur in the row
 * @param reasonWords words that must all occur in the row's reason
 * @param before matches only rows older than this position
 * @param rowsMax the maximum number of rows, newest first
 */
public record AuditQuery(
        Instant from,
        Instant until,
        Optional<Integer> user,
        Optional<Integer> seat,
        SearchWords words,
        SearchWords reasonWords,
        Optional<RowPosition> before,
        int rowsMax) {

    /** A row's position: the index of its log entry, and the event's ordinal within that entry. */
    public record RowPosition(long index, int ordinal) {

        /** Parses a position from a page token. */
        public static Optional<RowPosition> parse(String text) {
            String[] parts = text.split("/", 2);
            try {
                return parts.length == 2
                        ? Optional.of(new RowPosition(Long.parseLong(parts[0]), Integer.parseInt(parts[1])))
                        : Optional.empty();
            } catch (NumberFormatException e) {
                return Optional.empty();
            }
        }

        @Override
        public String toString() {
            return index + "/" + ordinal;
        }
    }
}
