package dlsms.feature.reports;

import dlsms.core.model.value.Proof;
import dlsms.feature.loans.LoanCounts;
import dlsms.feature.reports.BranchReport.Area;
import dlsms.feature.reports.Reports.Report;
import dlsms.integration.language.Language;
import dlsms.integration.language.TimeFormatter;
import dlsms.integration.sheet.PrintableSheet;
import dlsms.integration.sheet.PrintableSheet.Cell;
import dlsms.integration.sheet.PrintableSheet.Figure;
import dlsms.integration.sheet.PrintableSheet.Format;
import dlsms.integration.sheet.PrintableSheet.Text;
import dlsms.service.SearchText;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Presents a report's tables as Excel workbooks, with the words and the figures of the staff pages. */
final class ReportWorkbook {

    private static final double MINUTES_PER_HOUR = 60;
    private static final double MINUTES_PER_DAY = 1_440;

    /**
     * A column of a table whose rows are of the type {@code R}.
     *
     * @param cell returns the figure of one row, or of all rows together
     */
    private record Column<R>(String title, Function<List<R>, Cell> cell) {}

    private record AreaHour(Area area, BranchReport.Hour hour) {

        SeatMinutes minutes() {
            return area.hours().get(hour);
        }
    }

    private final Report report;
    private final Language language;
    private final TimeFormatter formatter;

    ReportWorkbook(Report report, Language language) {
        this.report = report;
        this.language = language;
        this.formatter = new TimeFormatter(language, ZoneOffset.UTC);
    }

    byte[] write(ReportTable table) {
        PrintableSheet sheet = switch (table) {
            case HOURS -> hours();
            case AREAS -> areas();
            case MONTHS -> months();
            case LOANS -> loans();
            case ROUNDS -> rounds();
            case UNMET_AREAS -> unmetAreas();
            case UNMET_HOURS -> unmetHours();
        };
        return sheet.toXlsx();
    }

    private PrintableSheet areas() {
        List<Column<Area>> columns = new ArrayList<>();
        columns.add(new Column<>(
                say("staff.seats-open"),
                areas -> integer(
                        areas.size() == 1
                                ? areas.getFirst().seats()
                                : report.figures().seatCount())));
        columns.addAll(seatHours(Area::total));
        columns.addAll(List.of(
                count("staff.reservations", Area::reservations),
                count("report.check-ins", Area::used),
                count("report.missed", Area::noShows),
                rate("report.missed-share", Area::noShows, area -> area.used() + area.noShows()),
                count("staff.given-back", Area::cancelled)));
        // Like the page, leave out the figures of features that the branch didn't use.
        if (report.areas().stream().anyMatch(area -> area.notifiedCount() > 0)) {
            columns.add(count("report.waited", Area::notifiedCount));
            columns.add(new Column<>(say("report.median-wait"), areas -> time(Area.medianWait(areas))));
        }
        for (Proof proof : Proof.values()) {
            if (report.areas().stream().anyMatch(area -> area.provenCheckIns(proof) > 0)) {
                String title = say("staff.proven-by", Map.of("proof", say("staff.proof-" + proof.apiName())));
                columns.add(new Column<>(title, areas -> integer(sum(areas, area -> area.provenCheckIns(proof)))));
            }
        }
        List<List<Cell>> rows = new ArrayList<>();
        byName(report.areas(), Area::name).forEach(area -> rows.add(row(columns, List.of(area), name(area))));
        rows.add(row(columns, report.areas(), text("report.total")));
        return periodSheet("report.all-figures", header(columns, "staff.area"), rows);
    }

    private PrintableSheet hours() {
        List<Column<AreaHour>> columns = seatHours(AreaHour::minutes);
        List<AreaHour> hours = byName(report.areas(), Area::name).stream()
                .flatMap(area -> report.hoursOf(area).stream().map(hour -> new AreaHour(area, hour)))
                .toList();
        List<List<Cell>> rows = new ArrayList<>();
        for (AreaHour each : hours) {
            rows.add(row(columns, List.of(each), name(each.area()), weekday(each.hour()), start(each.hour())));
        }
        rows.add(row(columns, hours, text("report.total"), new Text(""), time(Optional.empty())));
        List<String> header = header(columns, "staff.area", "report.day", "staff.time");
        return periodSheet("report.by-hour", header, rows);
    }

    /** Returns the columns for seat hours and their rates. */
    private <R> List<Column<R>> seatHours(Function<R, SeatMinutes> minutesOf) {
        ToLongFunction<R> used = row -> minutesOf.apply(row).used();
        ToLongFunction<R> available = row -> minutesOf.apply(row).pastOpen();
        ToLongFunction<R> reserved = row -> minutesOf.apply(row).reserved();
        List<Column<R>> columns = new ArrayList<>(List.of(
                rate("report.occupancy", used, available),
                hours("report.hours-used", used),
                hours("report.hours-open", available),
                hours("report.hours-reserved", reserved),
                rate("staff.reserved", reserved, row -> minutesOf.apply(row).open())));
        if (report.summary().lentMinutes() > 0) {
            columns.add(hours("report.lent-hours", row -> minutesOf.apply(row).pastLent()));
        }
        return columns;
    }

    private PrintableSheet months() {
        List<Column<UseSummary>> columns = new ArrayList<>(List.of(
                rate("report.occupancy", UseSummary::usedMinutes, UseSummary::openMinutes),
                count("report.most", UseSummary::peakSeats),
                count("report.open-days", UseSummary::openDays),
                hours("report.hours-used", UseSummary::usedMinutes),
                hours("report.hours-open", UseSummary::openMinutes),
                count("staff.reservations", UseSummary::reservations),
                count("report.check-ins", UseSummary::used),
                count("report.missed", UseSummary::noShows),
                rate("report.missed-share", UseSummary::noShows, month -> month.used() + month.noShows()),
                count("staff.given-back", UseSummary::cancelled)));
        if (report.summary().lentMinutes() > 0) {
            columns.add(hours("report.lent-hours", UseSummary::lentMinutes));
        }
        List<List<Cell>> rows = new ArrayList<>();
        report.months()
                .forEach(month -> rows.add(row(columns, List.of(month), new Text(formatter.month(month.first())))));
        rows.add(row(columns, List.of(report.summary()), text("report.whole-period")));
        return periodSheet("report.months", header(columns, "report.month"), rows);
    }

    private PrintableSheet loans() {
        List<Column<LoanCounts>> columns = List.of(
                count("report.lent-places", LoanCounts::placeCount),
                count("report.lent-now", LoanCounts::lentCount),
                rate("report.lent-rate", LoanCounts::lentCount, LoanCounts::placeCount),
                count("report.lent-broken", LoanCounts::outOfOrderCount),
                count("report.lent-overdue", LoanCounts::overdueKeyCount));
        List<List<Cell>> rows = new ArrayList<>();
        report.loans().forEach(kind -> rows.add(row(columns, List.of(kind), text("report.lent-" + kind.kind()))));
        rows.add(row(columns, report.loans(), text("report.total")));
        String today = formatter.date(report.figures().today());
        return new PrintableSheet(title("report.lent-now"), today, header(columns, "report.lent-kind"), rows, "");
    }

    private PrintableSheet rounds() {
        List<Column<RoundCounts>> columns = List.of(
                count("report.rounds-count", RoundCounts::rounds),
                count("report.rounds-seats", RoundCounts::seats),
                count("report.rounds-checked-in", RoundCounts::checkedIn),
                count("report.rounds-found-empty", RoundCounts::empty),
                rate("report.rounds-empty", RoundCounts::empty, RoundCounts::checkedIn),
                count("report.rounds-unreserved", RoundCounts::unreserved),
                rate("report.rounds-occupied", RoundCounts::occupied, RoundCounts::seats));
        List<List<Cell>> rows = new ArrayList<>();
        byName(report.rounds(), RoundCounts::area)
                .forEach(each ->
                        rows.add(row(columns, List.of(each), new Text(report.areaName(each.area(), language)))));
        rows.add(row(columns, report.rounds(), text("report.total")));
        return new PrintableSheet(
                title("report.rounds"), period(), header(columns, "staff.area"), rows, say("report.rounds-method"));
    }

    private PrintableSheet unmetAreas() {
        List<Column<UnmetDemand>> columns = List.of(
                count("report.unmet-requests", UnmetDemand::requests),
                // The areas may have had their peaks at different times, so these have no sum.
                new Column<>(
                        say("report.unmet-peak"),
                        areas -> areas.size() == 1
                                ? integer(areas.getFirst().peak())
                                : new Figure(Optional.empty(), Format.INTEGER)),
                count("report.unmet-seats", UnmetDemand::additionalSeats));
        List<List<Cell>> rows = new ArrayList<>();
        byName(report.unmetDemand(), UnmetDemand::area)
                .forEach(each -> rows.add(row(columns, List.of(each), name(each))));
        rows.add(row(columns, report.unmetDemand(), text("report.total")));
        return new PrintableSheet(title("report.unmet"), period(), header(columns, "staff.area"), rows, unmetNote());
    }

    private PrintableSheet unmetHours() {
        List<List<Cell>> rows = new ArrayList<>();
        for (UnmetDemand each : byName(report.unmetDemand(), UnmetDemand::area)) {
            for (BranchReport.Hour hour :
                    report.inWeekOrder(each.requestsByHour().keySet())) {
                rows.add(List.of(
                        name(each),
                        weekday(hour),
                        start(hour),
                        integer(each.requestsByHour().get(hour))));
            }
        }
        // A request counts in several hours, so the total is not the sum of the rows.
        Cell total = integer(sum(report.unmetDemand(), UnmetDemand::requests));
        rows.add(List.of(text("report.total"), new Text(""), time(Optional.empty()), total));
        List<String> header = header(List.of(), "staff.area", "report.day", "staff.time", "report.unmet-requests");
        String note = language.joinSentences(List.of(say("report.unmet-hours-method"), unmetNote()));
        return new PrintableSheet(title("report.unmet-by-hour"), period(), header, rows, note);
    }

    private String unmetNote() {
        return language.joinSentences(List.of(say("report.unmet-method"), say("report.unmet-left-out")));
    }

    private <R> List<R> byName(List<R> rows, Function<R, String> areaOf) {
        return rows.stream()
                .sorted(Comparator.comparing(
                        row -> report.areaName(areaOf.apply(row), language), SearchText.NATURAL_ORDER))
                .toList();
    }

    private String period() {
        return formatter.date(report.first()) + " – " + formatter.date(report.last());
    }

    private PrintableSheet periodSheet(String titleKey, List<String> header, List<List<Cell>> rows) {
        String note = language.joinSentences(
                List.of(say("report.use-method"), report.isIncomplete() ? say("report.incomplete") : ""));
        return new PrintableSheet(title(titleKey), period(), header, rows, note);
    }

    private String title(String key) {
        return report.branchName(language) + " · " + say(key);
    }

    private <R> List<String> header(List<Column<R>> columns, String... labelKeys) {
        return Stream.concat(
                        Stream.of(labelKeys).map(this::say), columns.stream().map(Column::title))
                .toList();
    }

    private static <R> List<Cell> row(List<Column<R>> columns, List<R> sources, Cell... labels) {
        return Stream.concat(
                        Stream.of(labels),
                        columns.stream().map(column -> column.cell().apply(sources)))
                .toList();
    }

    private <R> Column<R> count(String key, ToLongFunction<R> figure) {
        return new Column<>(say(key), rows -> integer(sum(rows, figure)));
    }

    private <R> Column<R> hours(String key, ToLongFunction<R> minutes) {
        return new Column<>(
                say(key), rows -> new Figure(Optional.of(sum(rows, minutes) / MINUTES_PER_HOUR), Format.DECIMAL));
    }

    private <R> Column<R> rate(String key, ToLongFunction<R> part, ToLongFunction<R> whole) {
        return new Column<>(say(key), rows -> percentage(sum(rows, part), sum(rows, whole)));
    }

    // Only days before the upgrade to release 2.0 can have more used than available minutes.
    private static Cell percentage(long part, long whole) {
        return new Figure(
                whole == 0 ? Optional.empty() : Optional.of(Math.min(1, (double) part / whole)), Format.PERCENT);
    }

    private static <R> long sum(List<R> rows, ToLongFunction<R> figure) {
        return rows.stream().mapToLong(figure).sum();
    }

    private static Cell integer(long value) {
        return new Figure(Optional.of((double) value), Format.INTEGER);
    }

    private static Cell time(Optional<Duration> duration) {
        return new Figure(duration.map(each -> each.toMinutes() / MINUTES_PER_DAY), Format.TIME);
    }

    private Cell name(Area area) {
        return new Text(report.areaName(area, language));
    }

    private Cell name(UnmetDemand demand) {
        return demand.area().isEmpty()
                ? text("report.unmet-any-area")
                : new Text(report.areaName(demand.area(), language));
    }

    private Cell weekday(BranchReport.Hour hour) {
        return new Text(hour.day().getDisplayName(TextStyle.FULL_STANDALONE, language.formatLocale()));
    }

    private static Cell start(BranchReport.Hour hour) {
        return time(Optional.of(Duration.ofHours(hour.hour())));
    }

    private Cell text(String key) {
        return new Text(say(key));
    }

    private String say(String key) {
        return say(key, Map.of());
    }

    private String say(String key, Map<String, String> values) {
        return language.format("staff", key, values).orElseThrow();
    }
}
