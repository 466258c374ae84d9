package dlsms.integration.cache;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The message that is published when a cache scope has changed. It is plain text with three fields, so that other
 * programs can read it too.
 *
 * @param index the log index of the change; cached answers with a lower version are obsolete
 */
record Invalidation(String cluster, long index, String scope) {

    static final String CHANNEL = "dlsms:invalidate";

    private static final int BYTES_MAX = 4_096;
    private static final int FIELD_COUNT = 3;

    byte[] toBytes() {
        return (cluster + " " + index + " " + scope).getBytes(StandardCharsets.UTF_8);
    }

    /** Parses a message, or returns empty if it is invalid. */
    static Optional<Invalidation> parse(byte[] bytes) {
        if (bytes.length > BYTES_MAX) {
            return Optional.empty();
        }
        String[] fields = new String(bytes, StandardCharsets.UTF_8).split(" ", -1);
        return fields.length == FIELD_COUNT && fields[1].matches("[0-9]{1,18}")
                ? Optional.of(new Invalidation(fields[0], Long.parseLong(fields[1]), fields[2]))
                : Optional.empty();
    }
}
