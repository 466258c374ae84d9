package dlsms.core.model;

import dlsms.core.model.value.Slot;

/**
 * An open report that a seat is occupied or broken. Needs level 4.
 *
 * @param period from the time of the report until it expires
 */
public record SeatReport(SeatProblem.Kind kind, Slot period) {}
