package dlsms.cli;

import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** Reads a paginated list to its end or up to {@code --limit} elements. */
final class PageReader {

    /** The API's maximum page size. */
    private static final int PAGE_SIZE_MAX = 1_000;

    @Option(names = "--limit", paramLabel = "COUNT", description = "maximum number of results; all by default")
    private int limit = Integer.MAX_VALUE;

    /** Returns the page size to request. */
    int pageSize() {
        if (limit < 1) {
            throw new FatalCondition(ExitCode.USAGE, "--limit must be at least 1, not " + limit);
        }
        return Math.min(limit, PAGE_SIZE_MAX);
    }

    /**
     * Reads the pages in order and returns their elements.
     *
     * @param fetchPage fetches the page for a page token; the first page's token is empty
     * @param nextToken extracts the next page token, which is empty on the last page
     */
    <A, E> List<E> read(Function<String, A> fetchPage, Function<A, List<E>> elements, Function<A, String> nextToken) {
        var count = new AtomicInteger();
        return ProgressLine.STANDARD_ERROR.run(
                () -> {
                    List<E> results = new ArrayList<>();
                    String token = "";
                    do {
                        A page = fetchPage.apply(token);
                        results.addAll(elements.apply(page));
                        count.set(results.size());
                        token = nextToken.apply(page);
                    } while (!token.isEmpty() && results.size() < limit);
                    return results.subList(0, Math.min(limit, results.size()));
                },
                () -> Optional.of("rows read: " + count));
    }
}
