package dlsms.core.hours;

import java.util.List;

/**
 * A day whose opening times differ from the weekly ones.
 *
 * @param open the opening times; empty if the place is closed
 * @param reason an explanation for people; may be empty
 */
public record SpecialDay(List<OpenSpan> open, String reason) {

    public SpecialDay {
        open = List.copyOf(open);
    }
}
