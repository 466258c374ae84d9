package dlsms.core.seat;

import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.StableHash;
import java.time.Instant;
import java.util.Optional;

/**
 * Optional reservation properties; all need at least level 2. Add new fields here, because reservation copies and the
 * compact in-memory form carry this record over unchanged.
 *
 * @param origin present if the reservation continues another one, after a move or a late proof of presence
 * @param proof the proof of presence given at check-in
 * @param uncounted true if usage limits ignore the reservation, because it was imported or the user sat down without
 *     reserving
 * @param report the latest report that the seat is empty
 * @param series the id of the first of several reservations that were made in one step; needs level 3
 */
public record ReservationDetails(
        Optional<Origin> origin,
        Optional<Proof> proof,
        boolean uncounted,
        Optional<EmptyReport> report,
        Party party,
        Stay stay,
        Optional<ReservationId> series) {

    /** The default details. Nearly all reservations share this instance. */
    public static final ReservationDetails USUAL = new ReservationDetails(
            Optional.empty(), Optional.empty(), false, Optional.empty(), Party.NONE, Stay.WHOLE, Optional.empty());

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
     */
    public record EmptyReport(Instant time, boolean isOpen) {}

    /** Returns the details of the reservation that continues {@code before}. */
    public static ReservationDetails movedFrom(Reservation before) {
        ReservationDetails old = before.details();
        return new ReservationDetails(
                Optional.of(Origin.of(before)),
                old.proof,
                old.uncounted,
                Optional.empty(),
                old.party,
                Stay.WHOLE,
                old.series);
    }

    public ReservationDetails withProof(Optional<Proof> other) {
        return other.equals(proof)
                ? this
                : new ReservationDetails(origin, other, uncounted, report, party, stay, series);
    }

    public ReservationDetails withUncounted(boolean other) {
        return other == uncounted ? this : new ReservationDetails(origin, proof, other, report, party, stay, series);
    }

    public ReservationDetails with(EmptyReport other) {
        return new ReservationDetails(origin, proof, uncounted, Optional.of(other), party, stay, series);
    }

    public ReservationDetails with(Party other) {
        return other.equals(party)
                ? this
                : new ReservationDetails(origin, proof, uncounted, report, other, stay, series);
    }

    public ReservationDetails with(Stay other) {
        return other.equals(stay)
                ? this
                : new ReservationDetails(origin, proof, uncounted, report, party, other, series);
    }

    public ReservationDetails withSeries(Optional<ReservationId> other) {
        return other.equals(series)
                ? this
                : new ReservationDetails(origin, proof, uncounted, report, party, stay, other);
    }

    /** Hashes only the fields that are set, because older releases must compute the same hash. */
    public void hashInto(StableHash hash) {
        origin.ifPresent(first -> hash.add("origin").add(first.id().value()).add(Micros.of(first.created())));
        proof.ifPresent(kind -> hash.add(kind.name()));
        if (uncounted) {
            hash.add("uncounted");
        }
        report.ifPresent(
                latest -> hash.add("report").add(Micros.of(latest.time())).add(latest.isOpen()));
        if (!party.equals(Party.NONE)) {
            party.hashInto(hash);
        }
        if (!stay.equals(Stay.WHOLE)) {
            stay.hashInto(hash);
        }
        series.ifPresent(first -> hash.add("series").add(first.value()));
    }
}
