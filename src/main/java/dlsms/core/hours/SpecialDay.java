package dlsms.core.hours;

import java.util.List;

/**
 * A day whose opening times differ from the weekly schedule.
 *
 * @param open the opening times; empty if the place is closed
 * @param reason a human-readable explanation; may be empty
 */
public record SpecialDay(List<OpenSpan> open, String reason) {

    public SpecialDay {
        open = List.copyOf(open);
    }

    public boolean isClosed() {
        return open.isEmpty();
    }
}
