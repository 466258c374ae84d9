package dlsms.feature.reports;

import dlsms.core.model.DayTotals;
import dlsms.core.model.HistoryQuery;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.state.BranchHistory;
import dlsms.core.model.state.IdTable;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.PlaceTable;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Slot;
import dlsms.core.statemachine.HistoryReader;
import dlsms.feature.loans.LoanCounts;
import dlsms.feature.notices.NoticeList;
import dlsms.integration.language.Language;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.PastReservations;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds seat usage reports from the state, the history on disk and the daily totals. Thread-safe. */
public final class Reports {

    /** The maximum number of days in one report. */
    public static final int DAYS_MAX = 366;

    /** The default length of a report: the last four weeks. */
    private static final int DAYS_DEFAULT = 28;

    /** The maximum number of past reservations that a report reads, newest first. */
    static final int HISTORY_SEARCH_MAX = 2_000_000;

    /** How many times a report is recomputed if reservations were moved to the totals while it was running. */
    private static final int RETRIES_MAX = 3;

    /**
     * How many days before a report's period are searched for daily totals. Finding any shows that the cluster already
     * kept totals when the period began. Reservations that were deleted from the period are then known to be included
     * in the totals.
     */
    private static final int TOTALS_LOOKBACK_DAYS = 14;

    private final Gateway gateway;
    private final NoticeList notices;

    /** @param notices the source of the waiting times from before the upgrade to release 2.0 */
    public Reports(Gateway gateway, NoticeList notices) {
        this.gateway = gateway;
        this.notices = notices;
    }

    /** A range of the branch's local days, inclusive. The default is the four weeks up to today. */
    public record Days(Optional<LocalDate> first, Optional<LocalDate> last) {}

    /**
     * The figures of a branch for a range of days.
     *
     * @param branch the branch's name as it is stored
     * @param loans the current loan figures, regardless of the range
     * @param places the current names of the branch and its areas
     * @param isIncomplete whether reservations in the range may have been deleted or were not read
     */
    public record Report(
            String branch,
            LocalDate first,
            LocalDate last,
            BranchReport figures,
            List<Attendance.Group> groups,
            List<RoundCounts> rounds,
            List<UnmetDemand> unmetDemand,
            List<LoanCounts> loans,
            PlaceTable<PlaceDetails> places,
            DayOfWeek firstWeekday,
            boolean isIncomplete) {

        /** Returns the key figures for the whole period, as needed for an annual report. */
        public UseSummary summary() {
            return UseSummary.of(figures, first, last);
        }

        /** Returns the key figures for each month, up to the last month in which seats were open or used. */
        public List<UseSummary> months() {
            return Stream.iterate(
                            first,
                            day -> !figures.days().tailMap(day).isEmpty() && !day.isAfter(last),
                            day -> day.withDayOfMonth(1).plusMonths(1))
                    .map(day -> UseSummary.of(
                            figures, day, Collections.min(List.of(last, day.withDayOfMonth(day.lengthOfMonth())))))
                    .toList();
        }

        public List<BranchReport.Area> areas() {
            return figures.areas();
        }

        /** Returns the hours for which an area has figures, from the start of the library's week. */
        List<BranchReport.Hour> hoursOf(BranchReport.Area area) {
            return inWeekOrder(area.hours().keySet());
        }

        /** Returns ascending hours in the order of the library's week. */
        List<BranchReport.Hour> inWeekOrder(Collection<BranchReport.Hour> hours) {
            return hours.stream()
                    .sorted(Comparator.comparing(hour -> hour.day().minus(firstWeekday.ordinal())))
                    .toList();
        }

        String branchName(Language language) {
            return name(new Scope(branch, ""), language).orElse(branch);
        }

        String areaName(BranchReport.Area area, Language language) {
            return areaName(area.name(), language);
        }

        String areaName(String area, Language language) {
            return area.isEmpty() ? "" : name(new Scope(branch, area), language).orElse(area);
        }

        private Optional<String> name(Scope place, Language language) {
            return places.get(place).map(details -> details.displayName(language.tag()));
        }
    }

    /** Returns the available language that is closest to a tag, or else the library's default language. */
    public Language language(String tag) {
        return gateway.translations().choose(tag);
    }

    public Report build(Call call, String branch, Days days) {
        HistoryReader history = gateway.machine().history();
        for (int retries = 0; ; retries++) {
            Instant now = gateway.now();
            ReportInput input = gateway.readBranch(
                    call, branch, (state, name) -> ReportInput.of(state, name, history.version(), now));
            Report report = Blocking.compute(() -> computeReport(input, days, now));
            if (history.version() == input.version() || retries == RETRIES_MAX) {
                return report;
            }
        }
    }

    /**
     * The parts of the state that a report needs.
     *
     * @param lastReservationId the newest reservation's number
     * @param retentionDays 0 if history is kept for ever
     * @param version see {@link HistoryReader#version}
     */
    private record ReportInput(
            String branch,
            Timetable seats,
            BranchHistory.Present present,
            PlaceTable<PlaceDetails> places,
            DayOfWeek firstWeekday,
            int lastReservationId,
            IdTable<User> users,
            List<LoanCounts> loans,
            int retentionDays,
            long version) {

        static ReportInput of(LibraryState state, String branch, long version, Instant now) {
            return new ReportInput(
                    branch,
                    state.timetable(),
                    BranchHistory.Present.of(state, branch),
                    state.places().details(),
                    state.rules().at(new Scope(branch, ""), now).firstWeekday(),
                    state.lastIds().reservation(),
                    state.users(),
                    LoanCounts.of(state.loans(), branch, now),
                    state.retention().days(),
                    version);
        }
    }

    private record Period(ReportInput input, BranchHistory branchHistory, LocalDate first, LocalDate last) {

        String branch() {
            return input.branch();
        }

        Slot slot() {
            return branchHistory.slot(first, last);
        }
    }

    private Report computeReport(ReportInput input, Days days, Instant now) {
        var branchHistory = new BranchHistory(input.present(), gateway.machine().history()::availabilityChanges);
        LocalDate last = days.last().orElseGet(() -> branchHistory.days("").day(now));
        LocalDate first = days.first().orElseGet(() -> last.minusDays(DAYS_DEFAULT - 1L));
        Inputs.check(Inputs.staysInRange("last_day", first));
        if (first.isAfter(last) || first.plusDays(DAYS_MAX).isBefore(last)) {
            throw Inputs.badValue(
                    "first_day", "first_day is not after last_day, and at most " + DAYS_MAX + " days before it");
        }
        return computeReport(new Period(input, branchHistory, first, last), now);
    }

    private Report computeReport(Period period, Instant now) {
        Slot timeRange = period.slot();
        List<SeatSchedule> schedules = period.input().seats().seats().stream()
                .filter(each -> each.seat().branch().equals(period.branch()))
                .toList();
        List<Seat> seats = schedules.stream().map(SeatSchedule::seat).toList();
        var report = new BranchReport(timeRange, now, seats, period.input().users()::get, period.branchHistory());
        schedules.forEach(each -> each.reservationsDuring(timeRange).forEach(report::add));
        HistoryReader history = gateway.machine().history();
        HistoryQuery past = PastReservations.query(
                gateway.machine(),
                seats.stream().map(Seat::id).collect(Collectors.toSet()),
                timeRange,
                period.input().lastReservationId(),
                HISTORY_SEARCH_MAX);
        boolean isTruncated = !history.search(past, report::add);
        notices.unrecordedWaitingTimes(gateway.appliedIndex(), timeRange).forEach(report::add);
        // Read one more day at each end, because an area may be in a different time zone than its branch.
        history.forEachTotal(
                period.branch(), period.first().minusDays(1), period.last().plusDays(1), report::add);
        boolean isIncomplete = isTruncated
                || mayHaveUncountedDeletions(period, now)
                || history.version() != period.input().version();
        return new Report(
                period.branch(),
                period.first(),
                period.last(),
                report.finish(),
                report.attendance().countsByGroup(),
                report.demand().rounds(),
                report.demand().unmetDemand(period.branchHistory()::days),
                period.input().loans(),
                period.input().places(),
                period.input().firstWeekday(),
                isIncomplete);
    }

    // Returns whether old reservations of the period may have been deleted without being added to the totals. Deleted
    // reservations are normally added to the totals, but the oldest data may have no totals.
    private boolean mayHaveUncountedDeletions(Period period, Instant now) {
        int kept = period.input().retentionDays();
        if (kept == 0 || !period.slot().start().isBefore(now.minus(Duration.ofDays(kept)))) {
            return false;
        }
        List<DayTotals> earlierTotals = new ArrayList<>();
        gateway.machine()
                .history()
                .forEachTotal(
                        period.branch(),
                        period.first().minusDays(TOTALS_LOOKBACK_DAYS),
                        period.first(),
                        earlierTotals::add);
        return earlierTotals.isEmpty();
    }
}
