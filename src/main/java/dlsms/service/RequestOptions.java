package dlsms.service;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The options that a caller may add to any call. gRPC and HTTP use the same metadata keys.
 *
 * @param requestId the caller's request id, or empty
 */
public record RequestOptions(String requestId, Call.Freshness freshness) {

    public static final String REQUEST_ID = "x-request-id";
    public static final String CONSISTENCY = "x-dlsms-consistency";
    public static final String MIN_INDEX = "x-dlsms-min-index";

    private static final Pattern NUMBER_PATTERN = Pattern.compile("[0-9]{1,18}");

    /** @param metadata returns the value of a metadata key, or empty if the caller didn't send the key */
    static RequestOptions read(Function<String, Optional<String>> metadata) {
        String minIndex = metadata.apply(MIN_INDEX).orElse("");
        if (!minIndex.isEmpty() && !NUMBER_PATTERN.matcher(minIndex).matches()) {
            throw new FailureException(invalidValue(MIN_INDEX, "a number that is not negative"));
        }
        long index = minIndex.isEmpty() ? 0 : Long.parseLong(minIndex);
        String requestId = metadata.apply(REQUEST_ID).orElse("");
        return switch (metadata.apply(CONSISTENCY).orElse("")) {
            case "", "linearizable" -> new RequestOptions(requestId, new Call.Freshness(false, index));
            case "stale" -> new RequestOptions(requestId, new Call.Freshness(true, index));
            default -> throw new FailureException(invalidValue(CONSISTENCY, "'linearizable' or 'stale'"));
        };
    }

    /** Returns the failure for an invalid value of a metadata key. */
    public static Failure invalidValue(String key, String expected) {
        return new Failure.Invalid(
                Failure.InvalidReason.BAD_VALUE, key, key + " must be " + expected, OptionalLong.empty());
    }
}
