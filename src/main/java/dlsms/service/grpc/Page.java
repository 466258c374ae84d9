package dlsms.service.grpc;

import dlsms.service.Failure;
import dlsms.service.Result;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;

/**
 * A part of a list.
 *
 * @param after the number or text after which the page begins; empty: the list's begin
 * @param size of the page
 */
public record Page(String after, int size) {

    /**
     * Reads the page that a caller asks for.
     *
     * @param size 0: as many as one page can have
     */
    public static Result<Page> of(int size, String token, int usual, int max) {
        if (size < 0) {
            return Result.failed(
                    Failure.Invalid.of(Failure.Flaw.BAD_VALUE, "page_size", "page_size must not be negative"));
        }
        try {
            String after = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
            return Result.ok(new Page(after, size == 0 ? usual : Math.min(size, max)));
        } catch (IllegalArgumentException e) {
            return badToken();
        }
    }

    public static <T> Result<T> badToken() {
        return Result.failed(Failure.Invalid.of(
                Failure.Flaw.BAD_VALUE, "page_token", "page_token is not the next_page_token of another page"));
    }

    /** The number after which the page begins; 0: the begin. */
    public Result<Integer> afterNumber() {
        try {
            return Result.ok(after.isEmpty() ? 0 : Integer.parseInt(after));
        } catch (NumberFormatException e) {
            return badToken();
        }
    }

    /** The moment after which the page begins; the epoch: the begin. */
    public Result<Instant> afterTime() {
        try {
            return Result.ok(after.isEmpty() ? Instant.EPOCH : Instant.parse(after));
        } catch (DateTimeParseException e) {
            return badToken();
        }
    }

    /** What this page has of a list that begins after {@link #after}. */
    public <T> List<T> of(List<T> rest) {
        return rest.size() > size ? rest.subList(0, size) : rest;
    }

    /** The token of the next page; empty: there is none. @param name of an element, by which the next page finds it */
    public <T> String next(List<T> rest, Function<T, ?> name) {
        return rest.size() > size
                ? Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(
                                name.apply(rest.get(size - 1)).toString().getBytes(StandardCharsets.UTF_8))
                : "";
    }
}
