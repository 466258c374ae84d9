package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Presence;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.state.PlaceTable;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Rules for screens, gates, and reports of empty seats. */
final class PresenceRules {

    private static final Duration BETWEEN_REPORTS = Duration.ofHours(1);

    /** The time for answering a report of an empty seat, if the place allows no breaks. */
    private static final Duration ANSWER_USUAL = Duration.ofMinutes(15);

    private final ArrivalRules arrivals;

    PresenceRules(ArrivalRules arrivals) {
        this.arrivals = arrivals;
    }

    Decision decide(RuleContext context, PresenceCommand command) {
        return switch (command) {
            case PresenceCommand.Arrive arrive -> arrivals.arrive(context, arrive);
            case PresenceCommand.PassGate pass -> arrivals.pass(context, pass);
            case PresenceCommand.ReportEmpty report -> report(context, report);
            case PresenceCommand.SeeScreen(Scope place) -> resume(context, place);
            case PresenceCommand.SuspendPresence(Scope area) -> suspend(context, area);
        };
    }

    private static Decision report(RuleContext context, PresenceCommand.ReportEmpty command) {
        if (context.state().seat(command.seat()).isEmpty()) {
            return Decision.of(Refusal.SEAT_UNKNOWN.rejected());
        }
        var moment = new Slot(context.now(), context.now().plus(1, ChronoUnit.MICROS));
        return context.state()
                .overlapping(command.seat(), moment)
                .filter(taken -> isThere(taken)
                        && !taken.user().equals(context.actor().user())
                        && ProofRules.needed(context, taken) != Presence.NONE)
                .map(taken -> tooSoon(context, taken)
                        .or(() -> unproven(context, taken, command.proof()))
                        .map(Decision::of)
                        .orElseGet(() -> reported(context, taken)))
                .orElseGet(() -> Decision.of(Refusal.CANNOT_REPORT.rejected()));
    }

    private static boolean isThere(Reservation reservation) {
        return reservation.status() == Reservation.Status.CHECKED_IN && !reservation.isAway();
    }

    private static Optional<Outcome.Rejected> tooSoon(RuleContext context, Reservation taken) {
        return taken.details()
                .report()
                .map(report -> report.time().plus(BETWEEN_REPORTS))
                .filter(context.now()::isBefore)
                .map(next -> Refusal.REPORTED_RECENTLY.rejected().from(next));
    }

    /**
     * Refuses a reporter who has no proof of presence. The reporter's own proven check-in in the same branch is enough.
     */
    private static Optional<Outcome.Rejected> unproven(RuleContext context, Reservation taken, Optional<Proof> shown) {
        UserId reporter = context.actor().user();
        Optional<Proof> proof = ProofRules.proof(context, reporter, taken, shown)
                .or(() -> context.state().reservationsOf(reporter).stream()
                        .filter(own -> isThere(own)
                                && own.slot().end().isAfter(context.now())
                                && context.seatOf(own)
                                        .branch()
                                        .equals(context.seatOf(taken).branch()))
                        .flatMap(own -> own.details().proof().stream())
                        .max(Comparator.naturalOrder()));
        return ProofRules.refused(context, taken, proof);
    }

    private static Decision reported(RuleContext context, Reservation taken) {
        Duration answer = LocalDayRules.awayTime(context, taken, context.now()).orElse(ANSWER_USUAL);
        Reservation asked = taken.withCheckInDeadline(Optional.of(context.now().plus(answer)))
                .with(taken.details().with(new ReservationDetails.EmptyReport(context.now(), true)));
        return Decision.of(new Outcome.Changed(asked), SeatEvent.Changed.updated(Cause.REPORTED_EMPTY, taken, asked));
    }

    private static Decision suspend(RuleContext context, Scope area) {
        PlaceTable<PlaceDetails> details = context.state().places().details();
        Optional<PlaceDetails> before = details.get(area);
        if (before.flatMap(PlaceDetails::suspendedSince).isPresent()) {
            return Decision.of(new Outcome.Done());
        }
        return details.numberFor(area)
                .map(number -> before.orElse(PlaceDetails.none(number, area))
                        .with(new PlaceDetails.ScreensOff(context.now(), Optional.empty())))
                .map(after -> Decision.set(Cause.PRESENCE_SUSPENDED, before, after, false))
                .orElseGet(() -> Decision.of(Refusal.limitReached("placeDetailsMax", PlaceRecord.NUMBERS_MAX)));
    }

    private static Decision resume(RuleContext context, Scope place) {
        List<SeatEvent> events = context.state().places().details().all().stream()
                .filter(before -> place.holds(before.scope()))
                .<SeatEvent>flatMap(before -> before.suspendedSince().stream()
                        .map(since -> before.with(new PlaceDetails.ScreensOff(since, Optional.of(context.now()))))
                        .map(after -> SeatEvent.Changed.updated(Cause.PRESENCE_RESUMED, before, after)))
                .toList();
        return new Decision(new Outcome.Done(), events);
    }
}
