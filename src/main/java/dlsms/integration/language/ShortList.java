package dlsms.integration.language;

import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the first items in an English message and counts the rest, as in "a, b and 3 more". */
public final class ShortList {

    private ShortList() {}

    public static String of(Collection<?> items, int shownMax) {
        return of(items.stream(), items.size(), shownMax);
    }

    /** @param count the number of items; only those that are shown are taken from the stream */
    public static String of(Stream<?> items, int count, int shownMax) {
        return items.limit(shownMax).map(Object::toString).collect(Collectors.joining(", "))
                + (count > shownMax ? " and " + (count - shownMax) + " more" : "");
    }
}
