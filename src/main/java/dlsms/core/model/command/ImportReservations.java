package dlsms.core.model.command;

import dlsms.core.model.ImportSource;
import dlsms.core.model.Party;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Stay;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Imports reservations atomically. Rows that already exist are skipped.
 *
 * <p>The main loop can't search the whole history on disk for existing rows, so the search has two steps. First, the
 * node that proposes the command compares the rows with all stored reservations. Then, when the command is applied, the
 * rules compare them with the reservations that were added in the meantime.
 *
 * @param comparedUpTo the highest reservation number that the proposing node has compared with the rows
 * @param withdrawn previously imported reservations to delete before the rows are added; any that no longer exist are
 *     skipped
 */
public record ImportReservations(List<Row> rows, int comparedUpTo, List<ReservationId> withdrawn)
        implements LibraryCommand.FeatureCommand, LibraryCommand.StaffOnly {

    /**
     * The maximum number of reservations that may have been added after {@code comparedUpTo}. If there are more, the
     * import is refused.
     */
    public static final int UNCOMPARED_RESERVATIONS_MAX = 5_000;

    public ImportReservations {
        rows = List.copyOf(rows);
        withdrawn = List.copyOf(withdrawn);
    }

    public ImportReservations(List<Row> rows, int comparedUpTo) {
        this(rows, comparedUpTo, List.of());
    }

    /**
     * Returns whether the import only adds past reservations: it deletes nothing, and no row has a source id or
     * {@link Extras}.
     */
    public boolean isPlainHistory() {
        return withdrawn.isEmpty()
                && rows.stream()
                        .allMatch(
                                row -> row.sourceId().isEmpty() && row.extras().equals(Extras.NONE));
    }

    /**
     * The optional fields of a row. Exports include these fields, so that exporting and re-importing reservations
     * doesn't change the usage reports.
     *
     * @param people the number of people, including the host
     * @param continued see {@link Stay#continued}
     * @param released when a cancellation or a no-show freed the seat
     */
    public record Extras(int people, boolean continued, Optional<Instant> released, Optional<Proof> proof) {

        public static final Extras NONE = new Extras(1, false, Optional.empty(), Optional.empty());

        private static Extras of(Reservation reservation) {
            Optional<Instant> released = switch (reservation.status()) {
                case CANCELLED -> reservation.details().stay().relinquishedAt();
                case NO_SHOW -> reservation.checkInDeadline();
                case CONFIRMED, CHECKED_IN, COMPLETED -> Optional.empty();
            };
            return new Extras(
                    reservation.party().people(),
                    reservation.isContinued(),
                    released,
                    reservation.details().proof());
        }

        private ReservationDetails toDetails(Reservation.Status status) {
            Optional<Instant> cancelledAt = status == Reservation.Status.CANCELLED ? released : Optional.empty();
            return ReservationDetails.DEFAULT
                    .with(new Party(people, List.of(), 0, Optional.empty(), Optional.empty(), false))
                    .with(new Stay(Optional.empty(), cancelledAt, Optional.empty(), continued && !status.isOpen()))
                    .withProof(proof);
        }
    }

    /**
     * A reservation to import, which has no number yet.
     *
     * @param checkedIn the time of the check-in; empty if there was none or the spreadsheet doesn't give it
     * @param sourceId see {@link ImportSource#id}. Absent in commands before release 0.4
     */
    public record Row(
            UserId user,
            SeatId seat,
            Slot slot,
            Reservation.Status status,
            Instant created,
            Optional<Instant> checkedIn,
            Optional<String> sourceId,
            Extras extras) {

        public static Row of(Reservation reservation) {
            return new Row(
                    reservation.user(),
                    reservation.seat(),
                    reservation.slot(),
                    reservation.status(),
                    reservation.created(),
                    reservation.checkedIn(),
                    reservation.details().source().map(ImportSource::id),
                    Extras.of(reservation));
        }

        public Reservation toReservation(int number) {
            return new Reservation(
                    new ReservationId(number),
                    user,
                    seat,
                    slot,
                    status,
                    created,
                    checkedIn,
                    status == Reservation.Status.NO_SHOW ? extras.released() : Optional.empty(),
                    extras.toDetails(status)
                            .withUncounted(true)
                            .withSource(sourceId.map(id -> new ImportSource(
                                    id, status.isOpen() ? Optional.of(slot.end()) : Optional.empty()))));
        }

        /** Returns whether both rows describe the same reservation. */
        public boolean isSameReservation(Row other) {
            return user.equals(other.user)
                    && seat.equals(other.seat)
                    && slot.equals(other.slot)
                    && (status == other.status || status.isOpen() && other.status.isOpen())
                    && (status.occupiesSeat()
                            || sourceId.orElse("").isEmpty()
                            || other.sourceId.orElse("").isEmpty()
                            || sourceId.equals(other.sourceId));
        }

        /**
         * Returns whether a row identical to this one may be a different reservation. For example, two anonymous users
         * who each reserved and cancelled the same seat and slot produce identical rows.
         */
        public boolean allowsDuplicates() {
            return user.equals(Reservation.ANONYMOUS_USER)
                    && !status.occupiesSeat()
                    && sourceId.equals(Optional.of(""));
        }

        /** Returns whether both rows occupy the same seat at the same time. */
        public boolean conflictsWith(Row other) {
            return status.occupiesSeat()
                    && other.status.occupiesSeat()
                    && seat.equals(other.seat)
                    && slot.overlaps(other.slot);
        }
    }
}
