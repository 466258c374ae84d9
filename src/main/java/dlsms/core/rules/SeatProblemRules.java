package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.SeatProblem;
import dlsms.core.seat.SeatReport;
import dlsms.core.seat.User;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Rules for reports that a seat is occupied or broken. The reporter moves to the nearest equivalent seat, regardless of
 * their limits. From level 4 on, the report is a state of the seat.
 */
final class SeatProblemRules {

    /** The maximum number of reports per user within {@link #COUNTED}, so that nobody can empty a room with them. */
    static final int REPORTS_MAX = 3;

    private static final Duration COUNTED = Duration.ofDays(1);

    /** How long a seat counts as occupied. Below level 4: how long it is avoided after the reporter has left. */
    private static final Duration AVOIDED = Duration.ofHours(1);

    private final ReservationRules reservations;
    private final ChangeRules changes;
    private final ClosingRules closing;

    SeatProblemRules(ReservationRules reservations, ChangeRules changes, ClosingRules closing) {
        this.reservations = reservations;
        this.closing = closing;
        this.changes = changes;
    }

    /**
     * Reports a seat problem. Only a user who is present can see it, so a report must meet the conditions of a
     * check-in.
     */
    Decision report(RuleContext context, SeatCommand.ReportProblem command) {
        var wrong = new ReservationRules.WrongStatus(Refusal.CANNOT_MOVE, status -> !status.isOpen());
        return reservations.change(context, command.reservation(), wrong, found -> {
            Decision arrival = ReservationRules.present(context, found, command.proof());
            if (!(arrival.outcome() instanceof Outcome.CheckedIn(Reservation present))) {
                return arrival;
            }
            Reservation reported = present.with(present.details().with(new SeatProblem(command.kind(), context.now())));
            Decision noted = arrival.with(SeatEvent.Changed.updated(Cause.PROBLEM_REPORTED, present, reported));
            if (!context.has(Behaviour.SEAT_REPORTS)) {
                return relocated(context, reported).after(noted.events());
            }
            return tooMany(context)
                    .map(Decision::of)
                    .orElseGet(() -> relocated(context, reported)
                            .after(noted.followedBy(opened(context, reported, command.kind()))
                                    .events()));
        });
    }

    private static List<Instant> recentReports(RuleContext context, User user) {
        return user.standing().history().problemReports().stream()
                .filter(context.now().minus(COUNTED)::isBefore)
                .toList();
    }

    private static Optional<User> limitedReporter(RuleContext context) {
        return context.actor().staff()
                ? Optional.empty()
                : context.state().user(context.actor().user());
    }

    private static Optional<Outcome.Rejected> tooMany(RuleContext context) {
        return limitedReporter(context)
                .map(user -> recentReports(context, user))
                .filter(recent -> recent.size() >= REPORTS_MAX)
                .map(recent -> Refusal.TOO_MANY_REPORTS
                        .rejected(REPORTS_MAX)
                        .from(recent.getFirst().plus(COUNTED)));
    }

    /** Returns the events that open the seat's report and count it for the reporter. */
    private static List<SeatEvent> opened(RuleContext context, Reservation reported, SeatProblem.Kind kind) {
        Seat seat = context.seatOf(reported);
        Instant end = kind == SeatProblem.Kind.BROKEN
                ? endOfDay(context, seat)
                : context.now().plus(AVOIDED);
        SeatReport report = seat.details()
                .report()
                .filter(open -> open.period().end().isAfter(end))
                .orElse(new SeatReport(kind, new Slot(context.now(), end)));
        List<SeatEvent> events = new ArrayList<>();
        events.add(SeatEvent.Changed.updated(Cause.SEAT_REPORTED, seat, seat.with(Optional.of(report))));
        limitedReporter(context).ifPresent(user -> {
            List<Instant> times = Stream.concat(recentReports(context, user).stream(), Stream.of(context.now()))
                    .toList();
            events.add(SeatEvent.Changed.updated(
                    Cause.USE_COUNTED, user, user.with(user.standing().history().withProblemReports(times))));
        });
        return events;
    }

    private static Instant endOfDay(RuleContext context, Seat seat) {
        Calendar calendar = context.calendar(seat);
        return calendar.beginOfOpeningDay(calendar.openingDay(context.now()).plusDays(1));
    }

    /** Ends a seat's report. Ending one that is already over succeeds. */
    Decision end(RuleContext context, SeatCommand.EndSeatReport command) {
        Optional<Seat> found = context.state().seat(command.seat());
        if (found.isEmpty()) {
            return Decision.of(Refusal.SEAT_UNKNOWN.rejected());
        }
        Seat seat = found.get();
        if (seat.details().report().isEmpty()) {
            return Decision.of(command.closeForToday() ? Refusal.NO_OPEN_REPORT.rejected() : new Outcome.Changed(seat));
        }
        Seat after = seat.with(Optional.empty());
        if (!command.closeForToday()) {
            return Decision.of(new Outcome.Changed(after), ended(seat));
        }
        var closure = new SeatDetails.Closing(
                new Slot(context.now(), endOfDay(context, seat)),
                context.actor().reason());
        return closing.change(
                context,
                seat,
                SeatChange.builder().closing(closure).build().of(after, context.now()),
                SeatCommand.WhenReserved.MOVE);
    }

    private static SeatEvent ended(Seat reported) {
        return SeatEvent.Changed.updated(Cause.SEAT_REPORT_ENDED, reported, reported.with(Optional.empty()));
    }

    /** Returns the events for the reports whose time is over. */
    static List<SeatEvent> expired(RuleContext context, int max) {
        return context.state().seatIndex().reported().stream()
                .filter(seat ->
                        !seat.details().report().orElseThrow().period().end().isAfter(context.now()))
                .limit(max)
                .map(SeatProblemRules::ended)
                .toList();
    }

    /** Ends the reports of the seats at which the command has checked somebody in. Gates don't see the seat. */
    static Decision withReportsEnded(RuleContext context, SeatCommand command, Decision decision) {
        boolean isAtSeat = command instanceof SeatCommand.CheckIn
                || command instanceof SeatCommand.SitDown
                || command instanceof SeatCommand.Move
                || command instanceof PresenceCommand.Arrive;
        if (!isAtSeat || !context.has(Behaviour.SEAT_REPORTS)) {
            return decision;
        }
        return decision.followedBy(decision.events().stream()
                .flatMap(event -> event.changed().stream())
                .filter(changed ->
                        changed.cause() == Cause.CHECKED_IN || changed.before().isEmpty())
                .filter(changed -> changed.record() instanceof Reservation there
                        && there.status() == Reservation.Status.CHECKED_IN
                        && !there.isAway())
                .map(changed -> context.seatOf((Reservation) changed.record()))
                .filter(seat -> seat.details().report().isPresent())
                .distinct()
                .map(SeatProblemRules::ended)
                .toList());
    }

    private Decision relocated(RuleContext context, Reservation from) {
        var request = SeatRequest.insteadOf(BookingPath.RELOCATE, from, context.rest(from.slot()));
        Predicate<Seat> isFree =
                seat -> Eligibility.refused(context, seat, request).isEmpty();
        var done = new DoneSoFar();
        if (context.has(Behaviour.SEAT_REPORTS)) {
            done.reported(from.seat());
        }
        Optional<Seat> other = context.has(Behaviour.ONE_SEAT_CHOOSER)
                ? SeatChooser.replacement(context, from, isFree)
                : replacementAtLevelThree(context, context.seatOf(from), isFree);
        return other.map(
                        seat -> changes.there(context, from, ReservationRules.reservation(context, seat.id(), request)))
                .map(there -> changes.moved(context, from, there, done))
                .orElseGet(() -> Decision.of(new Outcome.Changed(from)));
    }

    private static Optional<Seat> replacementAtLevelThree(RuleContext context, Seat own, Predicate<Seat> isFree) {
        return ClosingRules.alike(context.state(), own).stream()
                .sorted(Comparator.comparing((Seat seat) -> !own.offersAsMuchAs(seat))
                        .thenComparingLong(seat -> distance(own, seat)))
                .filter(seat -> isFree.test(seat) && !wasReported(context, seat))
                .findFirst();
    }

    /** Returns the squared distance on the floor plan. Seats without a position come last. */
    private static long distance(Seat one, Seat other) {
        return one.details()
                .position()
                .flatMap(from ->
                        other.details().position().map(to -> square(from.x() - to.x()) + square(from.y() - to.y())))
                .orElse(Long.MAX_VALUE);
    }

    private static long square(long value) {
        return value * value;
    }

    private static boolean wasReported(RuleContext context, Seat seat) {
        return context
                .state()
                .schedule(seat.id())
                .orElseThrow()
                .after(context.now().minus(AVOIDED), Integer.MAX_VALUE)
                .stream()
                .anyMatch(each -> each.details().problem().isPresent());
    }
}
