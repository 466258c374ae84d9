package dlsms.core.model.command;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Changes several reservations atomically, in order.
 *
 * @param changes at most one for each reservation
 * @param previewToken the token of a preview. With it, the changes that the preview allowed are made and the others are
 *     skipped. If it is empty, every change must be possible
 */
public record ChangeReservations(List<Change> changes, String previewToken) implements LibraryCommand.FeatureCommand {

    /** The maximum number of changes in one command. */
    public static final int CHANGES_MAX = 1_000;

    public ChangeReservations {
        changes = List.copyOf(changes);
        if (!areDistinct(changes)) {
            throw new IllegalArgumentException("a reservation has two changes");
        }
    }

    public ChangeReservations(List<Change> changes) {
        this(changes, "");
    }

    public static Optional<Outcome.Rejected> checkSize(int changeCount) {
        return changeCount > CHANGES_MAX
                ? Optional.of(Refusal.limitReached("reservationChangesMax", CHANGES_MAX))
                : Optional.empty();
    }

    /** Returns whether each change is for another reservation. */
    public static boolean areDistinct(List<Change> changes) {
        return changes.stream().map(Change::reservation).distinct().count() == changes.size();
    }

    @Override
    public Level requiredLevel() {
        return Behaviour.CHANGE_LISTS.level();
    }

    /** A change to one reservation. */
    public sealed interface Change {
        ReservationId reservation();
    }

    /** A change that is decided exactly like a command of its own. */
    public sealed interface Step extends Change {
        LibraryCommand command();
    }

    public record Cancel(ReservationId reservation) implements Step {
        @Override
        public LibraryCommand command() {
            return new LibraryCommand.Cancel(reservation);
        }
    }

    public record CheckIn(ReservationId reservation, Optional<Proof> proof) implements Step {
        @Override
        public LibraryCommand command() {
            return new LibraryCommand.CheckIn(reservation, proof);
        }
    }

    public record StepAway(ReservationId reservation) implements Step {
        @Override
        public LibraryCommand command() {
            return new LibraryCommand.StepAway(reservation);
        }
    }

    public record CheckOut(ReservationId reservation) implements Step {
        @Override
        public LibraryCommand command() {
            return new LibraryCommand.End(reservation);
        }
    }

    public record Undo(ReservationId reservation, Optional<Proof> proof) implements Step {
        @Override
        public LibraryCommand command() {
            return new LibraryCommand.Undo(reservation, proof);
        }
    }

    /** Withdraws the no-show that the reservation has caused. Only staff may do this. */
    public record WithdrawNoShow(ReservationId reservation) implements Change {}

    /**
     * Changes the seat and the period. What is empty stays as it is.
     *
     * @param toSimilarSeat whether the rules choose the new seat, in which case {@code seat} is ignored
     * @param checksIn whether the user is then checked in
     */
    public record Edit(
            ReservationId reservation,
            Optional<SeatId> seat,
            boolean toSimilarSeat,
            Optional<Instant> start,
            Optional<Instant> end,
            boolean checksIn)
            implements Change {

        /** Returns the requested period of a reservation that has the given one. */
        public Slot applyTo(Slot current) {
            return new Slot(start.orElse(current.start()), end.orElse(current.end()));
        }

        /** Returns whether a seat or a start is requested. */
        public boolean moves() {
            return seat.isPresent() || toSimilarSeat || start.isPresent();
        }
    }
}
