package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Presence;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.Optional;

/** Decides which proof of presence a check-in requires, and which proof the user has. */
public final class ProofRules {

    private ProofRules() {}

    /** Returns the proof that a place currently requires. No code is required while the area's screens are off. */
    public static Presence needed(SeatState state, Scope area, BookingRules rules) {
        Presence set = Presence.of(rules);
        boolean isSuspended = set == Presence.CODE
                && state.places()
                        .details()
                        .get(area)
                        .flatMap(PlaceDetails::suspendedSince)
                        .isPresent();
        return isSuspended ? Presence.NONE : set;
    }

    static Presence needed(RuleContext context, Reservation reservation) {
        return context.state().rules().isSet(BookingRule.PRESENCE)
                ? needed(context.state(), Scope.of(context.seatOf(reservation)), context.rules(reservation))
                : Presence.NONE;
    }

    /**
     * Returns the strongest proof of presence of the reservation's user, or of the guest who checks in.
     *
     * @param shown the proof supplied with the command
     */
    static Optional<Proof> proof(RuleContext context, Reservation reservation, Optional<Proof> shown) {
        UserId user =
                PartyRules.isByGuest(context, reservation) ? context.actor().user() : reservation.user();
        return context.state().rules().isSet(BookingRule.PRESENCE)
                        && Presence.of(context.rules(reservation)) != Presence.NONE
                ? proof(context, user, reservation, shown)
                : shown;
    }

    /** Returns the strongest proof that a user is at the reservation's seat. */
    static Optional<Proof> proof(RuleContext context, UserId user, Reservation at, Optional<Proof> shown) {
        if (context.actor().staff()) {
            return Optional.of(Proof.DESK);
        }
        return shown.filter(needed(context, at)::accepts)
                .or(() -> context.state()
                        .user(user)
                        .flatMap(each -> each.standing().history().passage())
                        .filter(passage ->
                                passage.showsPresence(context.seatOf(at).branch(), context.now()))
                        .map(passage -> Proof.GATE));
    }

    /** Returns the reservation checked in, if it has started by {@code moment} and a gate has seen its party enter. */
    static Optional<Reservation> checkedInByGate(RuleContext context, Reservation reservation, Instant moment) {
        if (moment.isBefore(reservation.slot().start())) {
            return Optional.empty();
        }
        return context.state()
                .insideSince(reservation)
                .map(entered -> entered.isAfter(reservation.usableFrom()) ? entered : reservation.usableFrom())
                .map(since -> reservation.checkedInAt(context.notAfterNow(since), Optional.of(Proof.GATE)));
    }

    /** Refuses a proof that is insufficient at the reservation's seat. */
    static Optional<Outcome.Rejected> refused(RuleContext context, Reservation reservation, Optional<Proof> proof) {
        Presence needed = needed(context, reservation);
        Optional<Refusal> refusal = switch (needed) {
            case NONE -> Optional.empty();
            case NETWORK -> Optional.of(Refusal.NETWORK_NEEDED);
            case CODE -> Optional.of(Refusal.CODE_NEEDED);
            case DESK -> Optional.of(Refusal.DESK_NEEDED);
        };
        return proof.filter(needed::accepts).isPresent() ? Optional.empty() : refusal.map(Refusal::rejected);
    }

    /**
     * Checks the proof of presence for a return from a break. Proof is required after the seat was reported empty, with
     * {@code presence_on_return}, and from a guest.
     */
    static Optional<Outcome.Rejected> returnRefused(RuleContext context, Reservation away, Optional<Proof> shown) {
        return away.isReportedEmpty()
                        || context.rules(away).isOn(BookingRule.PRESENCE_ON_RETURN)
                        || isByGuest(context, away)
                ? refused(context, away, proof(context, away, shown))
                : Optional.empty();
    }

    /** From level 4 on, a guest's check-in keeps a room in use, and so it always needs proof. */
    static boolean isByGuest(RuleContext context, Reservation room) {
        return context.has(Behaviour.PARTY_PRESENCE) && PartyRules.isByGuest(context, room);
    }

    /**
     * Checks the proof for moving a checked-in reservation. Without this, users could check in where no proof is needed
     * and move from there, or answer a report of an empty seat by moving.
     */
    static Optional<Outcome.Rejected> moveRefused(
            RuleContext context, Reservation from, Reservation there, Optional<Proof> shown) {
        if (from.isAway() && returnRefused(context, from, shown).isPresent()) {
            return returnRefused(context, from, shown);
        }
        return Scope.of(context.seatOf(from)).equals(Scope.of(context.seatOf(there)))
                ? Optional.empty()
                : refused(
                        context,
                        there,
                        moved(context, from, there, shown).details().proof());
    }

    /** Returns the reservation at the new seat with its proof. The old proof stays valid within the branch. */
    static Reservation moved(RuleContext context, Reservation from, Reservation there, Optional<Proof> shown) {
        boolean isSameBranch =
                context.seatOf(from).branch().equals(context.seatOf(there).branch());
        Optional<Proof> proof = from.details()
                .proof()
                .filter(old -> isSameBranch && needed(context, there).accepts(old))
                .or(() -> proof(context, there, shown));
        return there.with(there.details().withProof(proof));
    }

    /** Returns whether the area's screens were off while the user needed a code to check in or return. */
    static boolean wereScreensOff(RuleContext context, Reservation missed) {
        return Presence.of(context.rules(missed)) == Presence.CODE
                && context.state()
                        .places()
                        .details()
                        .get(Scope.of(context.seatOf(missed)))
                        .flatMap(PlaceDetails::screensOff)
                        .filter(off -> off.overlaps(new Slot(missed.slot().start(), context.now())))
                        .isPresent();
    }
}
