package dlsms.core.rules.seating;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatReport;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.context.RuleContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Limits a user's seat reports, so that nobody can take a room out of use with false ones. Staff have no limit. */
public final class ReportLimits {

    /** The maximum number of a user's reports within {@link #PERIOD}, and of their open-ended reports at any time. */
    public static final int REPORTS_MAX = 3;

    private static final Duration PERIOD = Duration.ofDays(1);

    private ReportLimits() {}

    /** @param report the report that the seat would have afterwards */
    static Optional<Outcome.Rejected> check(RuleContext context, Seat seat, SeatReport report) {
        List<Instant> times = findNonStaffReporter(context)
                .map(user -> user.details().history().problemReportTimes())
                .orElse(List.of());
        boolean takesSeatOutOfUse =
                report.isOpenEnded() && !seat.details().report().equals(Optional.of(report));
        if (takesSeatOutOfUse
                && times.stream().filter(time -> isOpen(context, time)).count() >= REPORTS_MAX) {
            return Optional.of(Refusal.TOO_MANY_REPORTS.rejected(REPORTS_MAX));
        }
        List<Instant> recent =
                times.stream().filter(time -> isRecent(context, time)).toList();
        return recent.size() >= REPORTS_MAX
                ? Optional.of(Refusal.TOO_MANY_REPORTS
                        .rejected(REPORTS_MAX)
                        .retryableFrom(recent.getFirst().plus(PERIOD)))
                : Optional.empty();
    }

    /** Returns the event that counts a new report, and forgets those that no longer count. */
    static Optional<LibraryEvent> count(RuleContext context) {
        return findNonStaffReporter(context).map(user -> {
            Stream<Instant> counted = user.details().history().problemReportTimes().stream()
                    .filter(time -> isRecent(context, time) || isOpen(context, time));
            return withTimes(
                    user, Stream.concat(counted, Stream.of(context.now())).toList());
        });
    }

    /** Returns the event that takes a report off its reporter's limit, if the undo goes back to a reported seat. */
    public static Optional<LibraryEvent> uncount(RuleContext context, LibraryCommand.Undo undo) {
        return context.state().reservation(undo.reservation()).flatMap(reported -> {
            User user = context.state().user(reported.user()).orElseThrow();
            List<Instant> times = new ArrayList<>(user.details().history().problemReportTimes());
            Optional<Instant> reportTime = reported.details().problem().map(SeatProblem::time);
            return reportTime.isPresent() && times.remove(reportTime.get())
                    ? Optional.of(withTimes(user, times))
                    : Optional.empty();
        });
    }

    private static Optional<User> findNonStaffReporter(RuleContext context) {
        return context.actor().isStaff()
                ? Optional.empty()
                : context.state().user(context.actor().user());
    }

    private static boolean isRecent(RuleContext context, Instant time) {
        return time.isAfter(context.now().minus(PERIOD));
    }

    private static boolean isOpen(RuleContext context, Instant time) {
        return context.state().seatIndex().hasOpenEndedReportFrom(time);
    }

    private static LibraryEvent withTimes(User user, List<Instant> times) {
        return LibraryEvent.Changed.updated(
                Cause.USE_COUNTED, user, user.with(user.details().history().withProblemReportTimes(times)));
    }
}
