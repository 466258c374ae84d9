package dlsms.integration.sheet.dates;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the order of day and month that a file's dates show, in known and unknown columns alike. Not thread-safe. */
public final class DateOrderDetector {

    /** Matches the start of a cell that is a date such as 24/12/2026, perhaps with a weekday and a time. */
    private static final Pattern DATE = Pattern.compile(
            "(?:\\p{L}{2,10}\\.?,? )?([0-3]?[0-9]([/-])[0-3]?[0-9]\\2(?:(?:19|20)[0-9]{2}|(?<=/)[0-9]{2}))"
                    + "(?:$|[ T,]+[0-9]{1,2}[:.])");

    private final Set<DateCells.Order> orders = EnumSet.noneOf(DateCells.Order.class);
    private final Matcher date = DATE.matcher("");

    public void add(List<String> cells) {
        for (String cell : cells) {
            if ((cell.indexOf('/') > 0 || cell.indexOf('-') > 0)
                    && date.reset(cell).lookingAt()) {
                DateCells.Order order = DateCells.inferOrder(List.of(date.group(1)));
                if (order != DateCells.Order.UNKNOWN
                        && !orders.contains(order)
                        && DateCells.parseDate(date.group(1)).isPresent()) {
                    orders.add(order);
                }
            }
        }
    }

    /** Returns the order, which is unknown if no date shows it or the dates disagree. */
    public DateCells.Order order() {
        return orders.size() == 1 ? orders.iterator().next() : DateCells.Order.UNKNOWN;
    }
}
