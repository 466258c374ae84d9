package dlsms.feature.reservations;

import dlsms.core.model.Seat;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Slot;
import java.util.List;

/** Seats of one area with their periods, which one request would take. */
record Alternative(List<Part> parts, Condition condition) {

    record Part(Seat seat, Slot period) {}

    /** What the caller must do besides asking for the seats. */
    enum Condition {
        NONE,
        /** Name as many people and guests as the rules require. */
        PARTY,
        /** Sit down, because the seat can't be reserved. */
        WALK_IN
    }

    static Alternative of(List<Seat> seats, Slot period) {
        return new Alternative(
                seats.stream().map(seat -> new Part(seat, period)).toList(), Condition.NONE);
    }

    Alternative with(Condition other) {
        return new Alternative(parts, other);
    }

    Seat firstSeat() {
        return parts.getFirst().seat();
    }

    Slot period() {
        return parts.getFirst().period().union(parts.getLast().period());
    }

    List<LibraryCommand.SeatTime> seatTimes() {
        return parts.stream()
                .map(part -> new LibraryCommand.SeatTime(part.seat().id(), part.period()))
                .toList();
    }
}
