package dlsms.cli;

import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.AreaReport;
import dlsms.wire.v1.BranchReport;
import dlsms.wire.v1.GetBranchReportRequest;
import dlsms.wire.v1.LoanReport;
import dlsms.wire.v1.ReportServiceGrpc;
import dlsms.wire.v1.UseSummary;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code report} command: shows the usage report of a branch. */
@Command(name = "report", description = "Shows the seat usage of a branch, by default for the last four weeks.")
final class ReportCommand implements Callable<Integer> {

    private static final List<String> HEADER =
            List.of("AREA", "SEATS", "RESERVED", "USED", "RESERVATIONS", "NO-SHOWS", "CANCELLED", "WAITED");
    private static final List<String> YEAR_HEADER = List.of(
            "MONTH",
            "OCCUPANCY",
            "PEAK",
            "DAYS OPEN",
            "HOURS OPEN",
            "HOURS USED",
            "RESERVATIONS",
            "CHECK-INS",
            "NO-SHOWS");
    private static final List<String> LOANS_HEADER =
            List.of("LONG LOANS", "PLACES", "LENT NOW", "OUT OF ORDER", "OVERDUE KEYS");
    private static final int MINUTES_PER_HOUR = 60;
    private static final int PERCENT = 100;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "BRANCH", description = "the branch, such as \"Main Library\"")
    private String branch;

    @Option(names = "--from", paramLabel = "DATE", defaultValue = "", description = "the first day")
    private String firstDay;

    @Option(names = "--until", paramLabel = "DATE", defaultValue = "", description = "the last day; today by default")
    private String lastDay;

    @Option(
            names = "--year",
            paramLabel = "YEAR",
            defaultValue = "",
            description = "show the annual report by month, for a year such as 2026 or for the twelve months"
                    + " from a month such as 2026-10")
    private String year;

    @Override
    public Integer call() {
        var request = GetBranchReportRequest.newBuilder()
                .setBranch(branch)
                .setFirstDay(firstDay)
                .setLastDay(lastDay);
        if (!year.isEmpty()) {
            LocalDate begin = startOfYear();
            request.setFirstDay(begin.toString())
                    .setLastDay(begin.plusYears(1).minusDays(1).toString());
        }
        try (LibraryClient client = cluster.openWithLongTimeout()) {
            var places = new PlaceLookup(client);
            places.check(output, branch, "");
            BranchReport report = client.callLong(ReportServiceGrpc.getGetBranchReportMethod(), request.build());
            output.print(
                    () -> year.isEmpty()
                            ? formatReport(withNames(report, places))
                            : formatAnnualReport(withNames(report, places)),
                    () -> Json.of(report));
            return ExitCode.OK.number();
        }
    }

    private static BranchReport withNames(BranchReport report, PlaceLookup places) {
        var named = report.toBuilder().setBranch(places.branchName(report.getBranch()));
        named.getAreasBuilderList().forEach(area -> area.setArea(places.areaName(report.getBranch(), area.getArea())));
        return named.build();
    }

    private LocalDate startOfYear() {
        if (!year.matches("[0-9]{4}(-(0[1-9]|1[0-2]))?") || !(firstDay + lastDay).isEmpty()) {
            throw new FatalCondition(
                    ExitCode.USAGE,
                    "--year is a year such as 2026 or its first month such as 2026-10, without --from and --until");
        }
        return LocalDate.parse(year + (year.contains("-") ? "-01" : "-01-01"));
    }

    private static String formatAnnualReport(BranchReport report) {
        List<List<String>> rows = new ArrayList<>();
        report.getMonthsList()
                .forEach(month -> rows.add(
                        row(YearMonth.from(LocalDate.parse(month.getFirstDay())).toString(), month)));
        rows.add(row("year", report.getSummary()));
        return report.getBranch() + ", " + report.getFirstDay() + " to " + report.getLastDay() + "\n"
                + TextTable.of(YEAR_HEADER, rows, row -> row)
                + "Occupancy is the mean share of seats in use while they were open (ISO 11620). Hours are seat hours."
                + formatLoans(report);
    }

    private static List<String> row(String name, UseSummary use) {
        return List.of(
                name,
                use.hasOccupancyPercent() ? use.getOccupancyPercent() + " %" : "-",
                Integer.toString(use.getPeakSeats()),
                Integer.toString(use.getOpenDays()),
                Long.toString(use.getPastOpenMinutes() / MINUTES_PER_HOUR),
                Long.toString(use.getUsedMinutes() / MINUTES_PER_HOUR),
                Integer.toString(use.getReservations()),
                Integer.toString(use.getUsed()),
                Integer.toString(use.getNoShows()));
    }

    static String formatReport(BranchReport report) {
        return report.getBranch() + ", " + report.getFirstDay() + " to " + report.getLastDay() + "\n"
                + TextTable.of(HEADER, report.getAreasList(), ReportCommand::row) + formatLoans(report);
    }

    /** Formats the loan section of the report. Returns an empty string if the branch has no loans. */
    private static String formatLoans(BranchReport report) {
        String seats = report.getAreasList().stream()
                .filter(area -> area.getLentSeats() > 0)
                .map(area -> "\nLent seats in %s: %d. Their %d seat hours so far don't count as open."
                        .formatted(area.getArea(), area.getLentSeats(), area.getPastLentMinutes() / MINUTES_PER_HOUR))
                .collect(Collectors.joining());
        return report.getLoansCount() == 0
                ? seats
                : seats + "\n" + TextTable.of(LOANS_HEADER, report.getLoansList(), ReportCommand::loanRow);
    }

    private static List<String> loanRow(LoanReport kind) {
        return List.of(
                kind.getKind().name().toLowerCase(Locale.ROOT),
                Integer.toString(kind.getPlaces()),
                Integer.toString(kind.getLent()),
                Integer.toString(kind.getOutOfOrder()),
                Integer.toString(kind.getOverdueKeys()));
    }

    private static List<String> row(AreaReport area) {
        return List.of(
                area.getArea(),
                Integer.toString(area.getSeats()),
                percentage(area.getReservedMinutes(), area.getOpenMinutes()),
                percentage(area.getUsedMinutes(), area.getOpenMinutes()),
                Integer.toString(area.getReservations()),
                percentage(area.getNoShows(), area.getReservations()),
                percentage(area.getCancelled(), area.getReservations()),
                area.hasMedianWaitMinutes() ? area.getMedianWaitMinutes() + " min" : "-");
    }

    private static String percentage(long part, long whole) {
        return whole == 0 ? "-" : Math.min(PERCENT, PERCENT * part / whole) + " %";
    }
}
