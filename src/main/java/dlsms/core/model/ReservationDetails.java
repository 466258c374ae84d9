package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Optional reservation properties. Add new fields here rather than to {@link Reservation}: they are then preserved
 * automatically when a reservation is copied or converted to its compact in-memory form.
 *
 * @param origin present if the reservation continues another one, after a move or a late proof of presence
 * @param proof the proof of presence given at check-in
 * @param uncounted true if usage limits ignore the reservation, because it was imported or the user sat down without
 *     reserving
 * @param source present if the reservation was imported, except in records before release 0.4
 * @param emptyReport the latest report that the seat is empty
 * @param series the id of the first of several reservations that were made in one step
 * @param interrupted true if the library or a fault changed or ended the stay. Such a stay doesn't count towards limits
 *     on the number of reservations
 * @param extensions how often the user has extended the stay after its start
 * @param noCheckIn true if the reservation is checked in automatically at its start
 * @param problem the user's latest report of a problem with this reservation's seat
 * @param roomAnswer the user's answer to {@link BookingRule#ROOM_QUESTION}, or an empty string
 * @param countedFrom the time from which quotas count the reservation. When a user extends an uncounted reservation,
 *     this is set to the previous end, so that only the extension counts
 * @param requestedFeatures the {@link SeatFeature#COMFORTS} that the user asked for. Other features are left out,
 *     because asking for them can reveal something about the user's health
 * @param purpose the reason that staff gave when they made the reservation, or an empty string
 * @param reservedByStaff true if staff made the reservation for the user
 */
public record ReservationDetails(
        Optional<Origin> origin,
        Optional<Proof> proof,
        boolean uncounted,
        Optional<ImportSource> source,
        Optional<EmptyReport> emptyReport,
        Party party,
        Stay stay,
        Optional<ReservationId> series,
        boolean interrupted,
        int extensions,
        boolean noCheckIn,
        Optional<SeatProblem> problem,
        String roomAnswer,
        Optional<Instant> countedFrom,
        List<SeatFeature> requestedFeatures,
        String purpose,
        boolean reservedByStaff) {

    /** The default details. Nearly all reservations share this instance. */
    public static final ReservationDetails DEFAULT = new ReservationDetails(
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.empty(),
            Party.NONE,
            Stay.SINGLE_RESERVATION,
            Optional.empty(),
            false,
            0,
            false,
            Optional.empty(),
            "",
            Optional.empty(),
            List.of(),
            "",
            false);

    public ReservationDetails {
        stay = Defaults.shared(stay, Stay.SINGLE_RESERVATION);
        requestedFeatures = requestedFeatures.isEmpty()
                ? List.of()
                : SeatFeature.COMFORTS.stream()
                        .filter(requestedFeatures::contains)
                        .toList();
    }

    /** The original reservation, before any moves. Each move creates a reservation with a new number. */
    public record Origin(ReservationId id, Instant created) {

        /** Returns the reservation's origin. A reservation that was never moved is its own origin. */
        public static Origin of(Reservation reservation) {
            return reservation.details().origin().orElseGet(() -> new Origin(reservation.id(), reservation.created()));
        }
    }

    /**
     * A report that the seat is empty.
     *
     * @param isOpen true if the user has not returned since the report
     * @param isSeatCleared true if the user never returned, and staff have cleared the seat
     */
    public record EmptyReport(Instant time, boolean isOpen, boolean isSeatCleared) {

        public EmptyReport(Instant time, boolean isOpen) {
            this(time, isOpen, false);
        }

        public EmptyReport withSeatCleared() {
            return new EmptyReport(time, isOpen, true);
        }
    }

    /** Returns the details for a new reservation that replaces {@code before}, as in a move. */
    public static ReservationDetails movedFrom(Reservation before) {
        return before.details().copyWith(copy -> {
            copy.origin = Optional.of(Origin.of(before));
            copy.source = Optional.empty();
            copy.emptyReport = Optional.empty();
            copy.stay = Stay.SINGLE_RESERVATION;
            copy.interrupted = false;
            copy.problem = Optional.empty();
        });
    }

    public ReservationDetails withProof(Optional<Proof> value) {
        return copyWith(copy -> copy.proof = value);
    }

    public ReservationDetails withUncounted(boolean value) {
        return copyWith(copy -> copy.uncounted = value);
    }

    public ReservationDetails withSource(Optional<ImportSource> value) {
        return copyWith(copy -> copy.source = value);
    }

    public ReservationDetails with(EmptyReport value) {
        return copyWith(copy -> copy.emptyReport = Optional.of(value));
    }

    public ReservationDetails with(Party value) {
        return copyWith(copy -> copy.party = value);
    }

    public ReservationDetails with(Stay value) {
        return copyWith(copy -> copy.stay = value);
    }

    public ReservationDetails withSeries(Optional<ReservationId> value) {
        return copyWith(copy -> copy.series = value);
    }

    public ReservationDetails withInterrupted(boolean value) {
        return copyWith(copy -> copy.interrupted = value);
    }

    public ReservationDetails withExtensions(int value) {
        return copyWith(copy -> copy.extensions = value);
    }

    public ReservationDetails withNoCheckIn(boolean value) {
        return copyWith(copy -> copy.noCheckIn = value);
    }

    public ReservationDetails with(SeatProblem value) {
        return copyWith(copy -> copy.problem = Optional.of(value));
    }

    public ReservationDetails withRoomAnswer(String value) {
        return copyWith(copy -> copy.roomAnswer = value);
    }

    public ReservationDetails withCountedFrom(Optional<Instant> value) {
        return copyWith(copy -> copy.countedFrom = value);
    }

    public ReservationDetails withRequestedFeatures(List<SeatFeature> value) {
        return copyWith(copy -> copy.requestedFeatures = value);
    }

    public ReservationDetails withPurpose(String value) {
        return copyWith(copy -> copy.purpose = value);
    }

    public ReservationDetails withReservedByStaff(boolean value) {
        return copyWith(copy -> copy.reservedByStaff = value);
    }

    /** Returns a copy that also has these requested features. */
    public ReservationDetails plusRequestedFeatures(List<SeatFeature> more) {
        return more.isEmpty()
                ? this
                : withRequestedFeatures(
                        Stream.concat(requestedFeatures.stream(), more.stream()).toList());
    }

    private ReservationDetails copyWith(Consumer<Copy> change) {
        var copy = new Copy();
        change.accept(copy);
        return new ReservationDetails(
                copy.origin,
                copy.proof,
                copy.uncounted,
                copy.source,
                copy.emptyReport,
                copy.party,
                copy.stay,
                copy.series,
                copy.interrupted,
                copy.extensions,
                copy.noCheckIn,
                copy.problem,
                copy.roomAnswer,
                copy.countedFrom,
                copy.requestedFeatures,
                copy.purpose,
                copy.reservedByStaff);
    }

    /**
     * A mutable copy of this record. It lets the {@code with} methods change some fields without listing all the
     * others.
     */
    private final class Copy {
        Optional<Origin> origin = origin();
        Optional<Proof> proof = proof();
        boolean uncounted = uncounted();
        Optional<ImportSource> source = source();
        Optional<EmptyReport> emptyReport = emptyReport();
        Party party = party();
        Stay stay = stay();
        Optional<ReservationId> series = series();
        boolean interrupted = interrupted();
        int extensions = extensions();
        boolean noCheckIn = noCheckIn();
        Optional<SeatProblem> problem = problem();
        String roomAnswer = roomAnswer();
        Optional<Instant> countedFrom = countedFrom();
        List<SeatFeature> requestedFeatures = requestedFeatures();
        String purpose = purpose();
        boolean reservedByStaff = reservedByStaff();
    }

    /** Adds this record to the hash. Unset fields are skipped. */
    public void hashInto(StableHash hash) {
        origin.ifPresent(first -> hash.add("origin").add(first.id().value()).add(Micros.of(first.created())));
        proof.ifPresent(kind -> hash.add(kind.name()));
        if (uncounted) {
            hash.add("uncounted");
        }
        source.ifPresent(imported -> imported.hashInto(hash));
        emptyReport.ifPresent(
                latest -> hash.add("report").add(Micros.of(latest.time())).add(latest.isOpen()));
        emptyReport.filter(EmptyReport::isSeatCleared).ifPresent(latest -> hash.add("seat cleared"));
        if (!party.equals(Party.NONE)) {
            party.hashInto(hash);
        }
        if (!stay.equals(Stay.SINGLE_RESERVATION)) {
            stay.hashInto(hash);
        }
        series.ifPresent(first -> hash.add("series").add(first.value()));
        if (interrupted) {
            hash.add("interrupted");
        }
        if (extensions > 0) {
            hash.add("extensions").add(extensions);
        }
        if (noCheckIn) {
            hash.add("no check-in");
        }
        problem.ifPresent(latest -> hash.add(latest.kind().name()).add(Micros.of(latest.time())));
        countedFrom.ifPresent(from -> hash.add("counted from").add(Micros.of(from)));
        if (!roomAnswer.isEmpty()) {
            hash.add("room answer").add(roomAnswer);
        }
        requestedFeatures.forEach(feature -> hash.add("requested").add(feature.storedName()));
        if (!purpose.isEmpty()) {
            hash.add("purpose").add(purpose);
        }
        if (reservedByStaff) {
            hash.add("reserved by staff");
        }
    }
}
