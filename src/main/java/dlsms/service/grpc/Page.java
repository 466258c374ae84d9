package dlsms.service.grpc;

import dlsms.service.FailureException;
import dlsms.service.Inputs;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;

/**
 * A requested page of a list.
 *
 * @param after the key of the element after which the page starts, or empty for the first page
 * @param size the maximum number of elements on the page
 */
public record Page(String after, int size) {

    /**
     * Parses the paging fields of a request.
     *
     * @param size the requested page size, or 0 for the default size {@code defaultSize}
     */
    public static Page of(int size, String token, int defaultSize, int sizeMax) {
        Inputs.check(Inputs.require(size >= 0, "page_size", "page_size must not be negative"));
        try {
            String after = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
            return new Page(after, size == 0 ? defaultSize : Math.min(size, sizeMax));
        } catch (IllegalArgumentException _) {
            throw badToken();
        }
    }

    public static FailureException badToken() {
        return Inputs.badValue("page_token", "page_token is not the next_page_token of another page");
    }

    /** Returns the number after which the page starts, or 0 for the first page. */
    public int afterNumber() {
        try {
            return after.isEmpty() ? 0 : Integer.parseInt(after);
        } catch (NumberFormatException _) {
            throw badToken();
        }
    }

    /** Returns the time after which the page starts, or the epoch for the first page. */
    public Instant afterTime() {
        try {
            return after.isEmpty() ? Instant.EPOCH : Instant.parse(after);
        } catch (DateTimeParseException _) {
            throw badToken();
        }
    }

    /** Returns this page's elements, given the elements that follow {@link #after}. */
    public <T> List<T> of(List<T> remainingElements) {
        return remainingElements.size() > size ? remainingElements.subList(0, size) : remainingElements;
    }

    /**
     * Returns the token of the next page, or an empty string if this is the last page.
     *
     * @param keyOf returns the key by which the next page finds an element
     */
    public <T> String nextToken(List<T> remainingElements, Function<T, ?> keyOf) {
        return remainingElements.size() > size ? tokenAfter(keyOf.apply(remainingElements.get(size - 1))) : "";
    }

    /** Returns the token of the page that starts after the element with this key. */
    public static String tokenAfter(Object key) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(key.toString().getBytes(StandardCharsets.UTF_8));
    }
}
