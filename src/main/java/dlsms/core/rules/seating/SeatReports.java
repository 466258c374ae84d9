package dlsms.core.rules.seating;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatReport;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Opens the report that a seat is occupied or broken, for the holder of a reservation or of a loan. */
public final class SeatReports {

    /** How long a seat that was reported as occupied is assumed to stay occupied. */
    private static final Duration OCCUPIED_DURATION = Duration.ofHours(1);

    private SeatReports() {}

    /**
     * Stores the actor's report with the seat, or refuses it because of {@link ReportLimits}.
     *
     * @param description what is wrong; may be empty
     */
    public static Decision open(RuleContext context, Seat seat, SeatProblem.Kind kind, String description) {
        SeatReport report = reportAfter(context, seat, kind);
        return ReportLimits.check(context, seat, report)
                .map(Decision::of)
                .orElseGet(() -> new Decision(new Outcome.Done(), openReport(context, seat, report, description)));
    }

    /** Returns whether a report of this kind would be the first that says that the seat is broken. */
    public static boolean startsOpenEndedReport(RuleContext context, Seat seat, SeatProblem.Kind kind) {
        return !seat.isReportedBroken() && reportAfter(context, seat, kind).isOpenEnded();
    }

    /** Returns the report that a seat has after this one. Of two reports, the one that lasts longer stays. */
    private static SeatReport reportAfter(RuleContext context, Seat seat, SeatProblem.Kind kind) {
        Optional<SeatReport> earlier = seat.details().report();
        if (kind == SeatProblem.Kind.BROKEN && context.has(Behaviour.OPEN_ENDED_REPORTS)) {
            return earlier.filter(SeatReport::isOpenEnded).orElse(SeatReport.broken(context.now()));
        }
        Instant end = kind == SeatProblem.Kind.BROKEN
                ? endOfDay(context, seat)
                : context.now().plus(OCCUPIED_DURATION);
        return earlier.filter(open -> open.period().end().isAfter(end))
                .orElse(new SeatReport(kind, new Slot(context.now(), end)));
    }

    /** Returns the events that store the seat's report and count it towards the reporter's limit. */
    private static List<LibraryEvent> openReport(RuleContext context, Seat seat, SeatReport report, String text) {
        SeatReport described =
                withDescription(context, report, text, seat.details().report());
        return Stream.concat(
                        Stream.of(LibraryEvent.Changed.updated(
                                Cause.SEAT_REPORTED, seat, seat.with(Optional.of(described)))),
                        ReportLimits.count(context).stream())
                .toList();
    }

    /** A report without a description keeps the earlier one, which still belongs to its author. */
    private static SeatReport withDescription(
            RuleContext context, SeatReport report, String text, Optional<SeatReport> earlier) {
        if (text.isEmpty()) {
            return earlier.map(open -> report.withDescription(open.description(), open.author()))
                    .orElse(report);
        }
        return report.withDescription(text, Optional.of(context.actor().user()));
    }

    /** Returns the end of the seat's current opening day. */
    public static Instant endOfDay(RuleContext context, Seat seat) {
        Calendar calendar = context.calendar(seat);
        return calendar.startOfOpeningDay(calendar.openingDay(context.now()).plusDays(1));
    }
}
