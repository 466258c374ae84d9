package dlsms.service;

import dlsms.hours.Calendar;
import dlsms.seat.Calendars;
import dlsms.seat.Refusal;
import dlsms.seat.Scope;
import dlsms.seat.Seat;
import dlsms.seat.SeatSchedule;
import dlsms.seat.SeatState;
import dlsms.seat.Slot;
import dlsms.seat.Timetable;
import dlsms.seat.User;
import dlsms.seat.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** How seats were used, from the state and the history on the disk. Any thread. */
public final class Reports {

    /** Of one report. */
    public static final int DAYS_MAX = 366;

    /** Where the caller doesn't say which days: the last four weeks. */
    private static final int DAYS_USUAL = 28;

    /** The number of past reservations that are read, the newest first. */
    static final int PAST_SEARCHED_MAX = 2_000_000;

    private final Gateway gateway;
    private final NoticeList notices;

    /** @param notices say how long people have waited */
    public Reports(Gateway gateway, NoticeList notices) {
        this.gateway = gateway;
        this.notices = notices;
    }

    /** Local days of the branch, both included. Absent: four weeks until today. */
    public record Days(Optional<LocalDate> first, Optional<LocalDate> last) {}

    /**
     * The figures of a branch for some days.
     *
     * @param branch in its own spelling
     * @param isIncomplete reservations of these days may have been deleted, or were not read
     */
    public record Report(
            String branch,
            LocalDate first,
            LocalDate last,
            BranchReport figures,
            List<Attendance.Group> groups,
            boolean isIncomplete) {

        public List<BranchReport.Area> areas() {
            return figures.areas();
        }
    }

    public CompletableFuture<Result<Report>> of(Call call, String branch, Days days) {
        Instant now = gateway.now();
        return gateway.read(call, state -> Moment.of(state, branch))
                .thenCompose(result -> result.flatMap(moment -> moment.period(days, now))
                        .then(period -> gateway.aside(() -> new Result.Ok<>(report(period, now), result.basis()))));
    }

    /**
     * The input of a report from the state.
     *
     * @param branch absent: there is none
     * @param last the newest reservation's number
     * @param retentionDays 0: history is kept for ever
     */
    private record Moment(
            Optional<String> branch,
            Timetable seats,
            Calendars calendars,
            int last,
            List<User> users,
            int retentionDays) {

        static Moment of(SeatState state, String typed) {
            return new Moment(
                    state.places().namedBranch(typed),
                    state.timetable(),
                    state.calendars(),
                    state.lastIds().reservation(),
                    List.copyOf(state.users()),
                    state.retention().days());
        }

        Result<Period> period(Days days, Instant now) {
            if (branch.isEmpty()) {
                return Result.failed(new Failure.Rejected(Refusal.BRANCH_UNKNOWN.rejected()));
            }
            Calendar calendar = calendars.at(new Scope(branch.get(), ""));
            LocalDate last = days.last().orElseGet(() -> calendar.day(now));
            LocalDate first = days.first().orElseGet(() -> last.minusDays(DAYS_USUAL - 1L));
            return first.isAfter(last) || first.plusDays(DAYS_MAX).isBefore(last)
                    ? Result.failed(Failure.Invalid.of(
                            Failure.Flaw.BAD_VALUE,
                            "first_day",
                            "first_day is not after last_day, and at most " + DAYS_MAX + " days before it"))
                    : Result.ok(new Period(this, branch.get(), first, last));
        }
    }

    private record Period(Moment moment, String branch, LocalDate first, LocalDate last) {

        Slot slot() {
            Calendar calendar = moment.calendars().at(new Scope(branch, ""));
            return new Slot(calendar.begin(first), calendar.begin(last.plusDays(1)));
        }
    }

    private Report report(Period period, Instant now) {
        Slot when = period.slot();
        List<SeatSchedule> schedules = period.moment().seats().seats().stream()
                .filter(each -> each.seat().branch().equals(period.branch()))
                .toList();
        List<Seat> seats = schedules.stream().map(SeatSchedule::seat).toList();
        var report = new BranchReport(when, now, seats, period.moment().calendars()::at);
        schedules.forEach(each -> each.after(when.start(), Integer.MAX_VALUE).forEach(report::add));
        var read = new LongSummaryStatistics();
        PastReservations.since(gateway.machine(), when.start(), period.moment().last(), PAST_SEARCHED_MAX, past -> {
            read.accept(past.created().getEpochSecond());
            report.add(past);
        });
        notices.ofFreeSeats(gateway.appliedIndex(), when).forEach(report::addWait);
        int kept = period.moment().retentionDays();
        boolean isDeleted = kept > 0 && when.start().isBefore(now.minus(Duration.ofDays(kept)));
        boolean isUnread = read.getCount() >= PAST_SEARCHED_MAX
                && read.getMin() > when.start().getEpochSecond();
        return new Report(
                period.branch(), period.first(), period.last(), report, groups(period, report), isDeleted || isUnread);
    }

    private static List<Attendance.Group> groups(Period period, BranchReport report) {
        Map<UserId, String> groups = period.moment().users().stream()
                .collect(Collectors.toMap(User::id, user -> user.standing().group()));
        return report.attendance().groups(user -> groups.getOrDefault(user, ""));
    }
}
