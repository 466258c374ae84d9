package dlsms.core.rules.reservations;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.PlaceTable;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.presence.BreakDeadlines;
import dlsms.core.rules.presence.ProofRules;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Rules for screens, gates, and reports of empty seats. */
public final class PresenceRules {

    private static final Duration REPORT_INTERVAL_MIN = Duration.ofHours(1);

    private final ArrivalRules arrivalRules;

    public PresenceRules(ArrivalRules arrivalRules) {
        this.arrivalRules = arrivalRules;
    }

    public Decision decide(RuleContext context, PresenceCommand command) {
        return switch (command) {
            case PresenceCommand.Arrive arrive -> arrivalRules.arrive(context, arrive);
            case PresenceCommand.PassGate pass -> arrivalRules.passGate(context, pass);
            case PresenceCommand.ReportEmpty report -> reportEmpty(context, report);
            case PresenceCommand.FinishRound round -> RoundRules.finish(context, round);
            case PresenceCommand.ClearSeat clear -> RoundRules.clear(context, clear.seat());
            case PresenceCommand.SeeScreen(Scope place) -> endScreenOutages(context, place);
            case PresenceCommand.SuspendPresence(Scope area) -> startScreenOutage(context, area);
        };
    }

    private static Decision reportEmpty(RuleContext context, PresenceCommand.ReportEmpty command) {
        if (context.state().seat(command.seat()).isEmpty()) {
            return Decision.of(Refusal.SEAT_UNKNOWN.rejected());
        }
        var moment = new Slot(context.now(), context.now().plus(1, ChronoUnit.MICROS));
        return context.state()
                .findOverlapping(command.seat(), moment)
                .filter(occupied -> isPresent(occupied)
                        && !occupied.user().equals(context.actor().user())
                        && ProofRules.requiredProof(context, occupied) != PresenceRequirement.NONE)
                .map(occupied -> checkReportInterval(context, occupied)
                        .or(() -> checkReporterProof(context, occupied, command.proof()))
                        .map(Decision::of)
                        .orElseGet(() -> markReportedEmpty(context, occupied)))
                .orElseGet(() -> Decision.of(Refusal.CANNOT_REPORT.rejected()));
    }

    static boolean isPresent(Reservation reservation) {
        return reservation.status() == Reservation.Status.CHECKED_IN && !reservation.isAway();
    }

    private static Optional<Outcome.Rejected> checkReportInterval(RuleContext context, Reservation occupied) {
        return occupied.details()
                .emptyReport()
                .map(report -> report.time().plus(REPORT_INTERVAL_MIN))
                .filter(context.now()::isBefore)
                .map(nextReportAt -> Refusal.REPORTED_RECENTLY.rejected().retryableFrom(nextReportAt));
    }

    /**
     * Refuses a reporter who has no proof of presence. A current check-in with proof in the same branch also counts as
     * proof.
     */
    private static Optional<Outcome.Rejected> checkReporterProof(
            RuleContext context, Reservation occupied, Optional<Proof> suppliedProof) {
        UserId reporter = context.actor().user();
        Optional<Proof> proof = ProofRules.strongestProof(context, reporter, occupied, suppliedProof)
                .or(() -> context.state().reservationsOf(reporter).stream()
                        .filter(own -> isPresent(own)
                                && own.slot().end().isAfter(context.now())
                                && context.seatOf(own)
                                        .branch()
                                        .equals(context.seatOf(occupied).branch()))
                        .flatMap(own -> own.details().proof().stream())
                        .max(Comparator.naturalOrder()));
        return ProofRules.check(context, occupied, proof);
    }

    private static Decision markReportedEmpty(RuleContext context, Reservation occupied) {
        LibraryEvent.Changed event = reportedEmptyEvent(context, occupied);
        return Decision.of(new Outcome.Changed(event.record()), event);
    }

    static LibraryEvent.Changed reportedEmptyEvent(RuleContext context, Reservation occupied) {
        Reservation reportedReservation = occupied.withCheckInDeadline(
                        Optional.of(BreakDeadlines.answerReportBy(context, occupied)))
                .with(occupied.details().with(new ReservationDetails.EmptyReport(context.now(), true)));
        return LibraryEvent.Changed.updated(Cause.REPORTED_EMPTY, occupied, reportedReservation);
    }

    private static Decision startScreenOutage(RuleContext context, Scope area) {
        PlaceTable<PlaceDetails> details = context.state().places().details();
        Optional<PlaceDetails> before = details.get(area);
        if (before.flatMap(PlaceDetails::screensOfflineSince).isPresent()) {
            return Decision.of(new Outcome.Done());
        }
        return details.numberFor(area)
                .map(number -> before.orElse(PlaceDetails.empty(number, area))
                        .with(new PlaceDetails.ScreenOutage(context.now(), Optional.empty())))
                .map(after -> Decision.ofSettings(Cause.PRESENCE_SUSPENDED, before, after, false))
                .orElseGet(() -> Decision.of(Refusal.limitReached("placeDetailsMax", PlaceRecord.RECORD_NUMBER_MAX)));
    }

    private static Decision endScreenOutages(RuleContext context, Scope place) {
        List<LibraryEvent> events = context.state().places().details().all().stream()
                .filter(before -> place.encloses(before.scope()))
                .<LibraryEvent>flatMap(before -> before.screensOfflineSince().stream()
                        .map(since -> before.with(new PlaceDetails.ScreenOutage(since, Optional.of(context.now()))))
                        .map(after -> LibraryEvent.Changed.updated(Cause.PRESENCE_RESUMED, before, after)))
                .toList();
        return new Decision(new Outcome.Done(), events);
    }
}
