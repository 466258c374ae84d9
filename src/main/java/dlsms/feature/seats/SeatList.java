package dlsms.feature.seats;

import java.util.List;

/** The result of a query about many seats. */
public sealed interface SeatList {

    /** The matching seats, ordered by id. */
    record Matches(List<Seats.SeatView> seats) implements SeatList {}

    /** The branches, ordered by name. */
    record Branches(List<Seats.Branch> branches) implements SeatList {}
}
