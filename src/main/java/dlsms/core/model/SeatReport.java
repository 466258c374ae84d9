package dlsms.core.model;

import dlsms.core.model.value.Slot;

/**
 * An open report that a seat is occupied or broken. Needs level 4.
 *
 * @param period from the time of the report until it expires
 * @param description what is wrong, for staff only; may be empty. Needs level 5
 */
public record SeatReport(SeatProblem.Kind kind, Slot period, String description) {
    public SeatReport(SeatProblem.Kind kind, Slot period) {
        this(kind, period, "");
    }

    public SeatReport withDescription(String text) {
        return new SeatReport(kind, period, text);
    }
}
