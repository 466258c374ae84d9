package dlsms.integration.language;

import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the first items in an English message and counts the rest, as in "a, b and 3 more". */
public final class AbbreviatedList {

    private AbbreviatedList() {}

    public static String of(Collection<?> items, int shownItemsMax) {
        return of(items.stream(), items.size(), shownItemsMax);
    }

    /** @param count the total number of items. At most {@code shownItemsMax} items are read from the stream */
    public static String of(Stream<?> items, int count, int shownItemsMax) {
        return items.limit(shownItemsMax).map(Object::toString).collect(Collectors.joining(", "))
                + (count > shownItemsMax ? " and " + (count - shownItemsMax) + " more" : "");
    }
}
