package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Proofs of presence and reports of empty seats in the {@link NaiveLibrary} model. */
final class NaiveProofs {

    private static final Map<String, List<Proof>> ACCEPTED = Map.of(
            "none", List.of(Proof.NETWORK, Proof.CODE, Proof.DESK, Proof.GATE),
            "network", List.of(Proof.NETWORK, Proof.CODE, Proof.DESK, Proof.GATE),
            "code", List.of(Proof.CODE, Proof.DESK, Proof.GATE),
            "desk", List.of(Proof.DESK, Proof.GATE));
    private static final Map<String, Refusal> REFUSALS =
            Map.of("network", Refusal.NETWORK_NEEDED, "code", Refusal.CODE_NEEDED, "desk", Refusal.DESK_NEEDED);

    private final NaiveLibrary library;

    NaiveProofs(NaiveLibrary library) {
        this.library = library;
    }

    private String set(Reservation at) {
        String text = library.book.of(at).text(BookingRule.PRESENCE);
        return text.isEmpty() ? "none" : text;
    }

    private String needed(Reservation at) {
        boolean areOff = screensOff(at).filter(off -> off.until().isEmpty()).isPresent();
        return set(at).equals("code") && areOff ? "none" : set(at);
    }

    private Optional<PlaceDetails.ScreensOff> screensOff(Reservation at) {
        return library.places.of(library.areaOf(at.seat())).flatMap(PlaceDetails::screensOff);
    }

    /**
     * Returns whether check-in required a code while the screens were off at some time since the reservation's start.
     */
    boolean wereScreensOff(Reservation missed, Instant now) {
        return set(missed).equals("code")
                && screensOff(missed)
                        .filter(off -> off.since().isBefore(now)
                                && off.until()
                                        .orElse(Instant.MAX)
                                        .isAfter(missed.slot().start()))
                        .isPresent();
    }

    boolean accepts(Reservation at, Proof proof) {
        return ACCEPTED.get(needed(at)).contains(proof);
    }

    Optional<Outcome> refused(Reservation at, Optional<Proof> proof) {
        return needed(at).equals("none") || proof.isPresent() && accepts(at, proof.get())
                ? Optional.empty()
                : Optional.of(REFUSALS.get(needed(at)).rejected());
    }

    /** Returns the proof that a check-in records. If no rule requires a proof, the one that was shown is used as is. */
    Optional<Proof> proof(Actor actor, Instant now, Reservation own, Optional<Proof> shown) {
        UserId user = library.parties.mayCheckIn(actor.user(), own) ? actor.user() : own.user();
        return set(own).equals("none") ? shown : best(actor, now, user, own, shown);
    }

    private Optional<Proof> best(Actor actor, Instant now, UserId user, Reservation at, Optional<Proof> shown) {
        if (actor.staff()) {
            return Optional.of(Proof.DESK);
        }
        if (shown.isPresent() && accepts(at, shown.get())) {
            return shown;
        }
        return library.user(user)
                .flatMap(each -> each.standing().history().passage())
                .filter(last -> last.entered()
                        && last.branch().equals(library.branchOf(at.seat()))
                        && last.time().until(now).toHours() < 12)
                .map(any -> Proof.GATE);
    }

    Optional<Outcome> returnRefused(Actor actor, Instant now, Reservation away, Optional<Proof> shown) {
        boolean isNeeded = openReport(away).isPresent() || library.book.of(away).isOn(BookingRule.PRESENCE_ON_RETURN);
        return isNeeded ? refused(away, proof(actor, now, away, shown)) : Optional.empty();
    }

    static Optional<Instant> openReport(Reservation away) {
        return away.details()
                .report()
                .filter(ReservationDetails.EmptyReport::isOpen)
                .map(ReservationDetails.EmptyReport::time);
    }

    Reservation cameBack(Reservation away) {
        ReservationDetails details = openReport(away)
                .map(time -> away.details().with(new ReservationDetails.EmptyReport(time, false)))
                .orElse(away.details());
        return library.replace(away.withCheckInDeadline(Optional.empty()).with(details));
    }

    Outcome report(Actor actor, Instant now, PresenceCommand.ReportEmpty command) {
        if (library.seat(command.seat()).isEmpty()) {
            return Refusal.SEAT_UNKNOWN.rejected();
        }
        Optional<Reservation> found = NaiveLibrary.first(
                library.reservations,
                each -> each.seat().equals(command.seat()) && each.slot().contains(now) && isThere(each, now));
        if (found.isEmpty()
                || found.get().user().equals(actor.user())
                || needed(found.get()).equals("none")) {
            return Refusal.CANNOT_REPORT.rejected();
        }
        Reservation taken = found.get();
        Optional<Instant> next =
                taken.details().report().map(last -> last.time().plus(Duration.ofHours(1)));
        if (next.isPresent() && now.isBefore(next.get())) {
            return Refusal.REPORTED_RECENTLY.rejected().from(next);
        }
        Optional<Proof> proof = best(actor, now, actor.user(), taken, command.proof())
                .or(() -> library.reservations.stream()
                        .filter(own -> own.user().equals(actor.user()) && isThere(own, now))
                        .filter(own -> library.branchOf(own.seat()).equals(library.branchOf(taken.seat())))
                        .flatMap(own -> own.details().proof().stream())
                        .filter(each -> accepts(taken, each))
                        .findFirst());
        Instant by = now.plus(library.times.awayTime(taken, now).orElse(Duration.ofMinutes(15)));
        Reservation asked = taken.withCheckInDeadline(Optional.of(by))
                .with(taken.details().with(new ReservationDetails.EmptyReport(now, true)));
        return refused(taken, proof).orElseGet(() -> new Outcome.Changed(library.replace(asked)));
    }

    /** Returns whether the user is checked in and not on a break, and the reservation has not ended. */
    static boolean isThere(Reservation reservation, Instant now) {
        return reservation.status() == Status.CHECKED_IN
                && reservation.checkInDeadline().isEmpty()
                && now.isBefore(reservation.slot().end());
    }
}
