package dlsms.core.seat;

import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.StableHash;
import java.time.Instant;
import java.util.Optional;

/**
 * The properties that only some reservations have, all from level 2 on. Copies of a reservation and its compact form in
 * memory keep them as a whole, so a new field belongs here.
 *
 * @param origin absent unless the reservation continues another one, after a move or a late proof of presence
 * @param proof with which the user checked in
 * @param uncounted limits leave it out, because the user sat down without a reservation or because it was imported
 * @param report the latest report that nobody sits there
 */
public record ReservationDetails(
        Optional<Origin> origin, Optional<Proof> proof, boolean uncounted, Optional<EmptyReport> report, Party party) {

    /** Nearly all reservations share this object. */
    public static final ReservationDetails USUAL =
            new ReservationDetails(Optional.empty(), Optional.empty(), false, Optional.empty(), Party.NONE);

    /** The reservation that the user had before all moves. Each move gives a new number. */
    public record Origin(ReservationId id, Instant created) {

        /** A reservation that was never moved is its own origin. */
        public static Origin of(Reservation reservation) {
            return reservation.details().origin().orElseGet(() -> new Origin(reservation.id(), reservation.created()));
        }
    }

    /** @param isOpen the user hasn't come back since */
    public record EmptyReport(Instant time, boolean isOpen) {}

    /** Returns the details of the reservation that continues {@code before}. */
    public static ReservationDetails movedFrom(Reservation before) {
        ReservationDetails old = before.details();
        return new ReservationDetails(
                Optional.of(Origin.of(before)), old.proof, old.uncounted, Optional.empty(), old.party);
    }

    public ReservationDetails withProof(Optional<Proof> other) {
        return other.equals(proof) ? this : new ReservationDetails(origin, other, uncounted, report, party);
    }

    public ReservationDetails withUncounted(boolean other) {
        return other == uncounted ? this : new ReservationDetails(origin, proof, other, report, party);
    }

    public ReservationDetails with(EmptyReport other) {
        return new ReservationDetails(origin, proof, uncounted, Optional.of(other), party);
    }

    public ReservationDetails with(Party other) {
        return other.equals(party) ? this : new ReservationDetails(origin, proof, uncounted, report, other);
    }

    /** A field that isn't set adds nothing, because older releases must come to the same hash. */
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
    }
}
