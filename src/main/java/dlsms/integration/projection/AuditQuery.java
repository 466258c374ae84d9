package dlsms.integration.projection;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What somebody wants to know of the audit log.
 *
 * @param until not this moment itself
 * @param user who did it, or whom it concerns; empty: anybody
 * @param seat the number of the seat that it is about; empty: any event
 * @param words all of them stand in the row, in any letter case
 * @param before only rows that are older than this one
 * @param rowsMax so many of the newest
 */
public record AuditQuery(
        Instant from,
        Instant until,
        Optional<Integer> user,
        Optional<Integer> seat,
        List<String> words,
        Optional<LogPosition> before,
        int rowsMax) {

    /** A row's place in the log. */
    public record LogPosition(long index, int ordinal) {

        /** As a page's token has it. */
        public static Optional<LogPosition> parse(String text) {
            String[] parts = text.split("/", 2);
            try {
                return parts.length == 2
                        ? Optional.of(new LogPosition(Long.parseLong(parts[0]), Integer.parseInt(parts[1])))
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
