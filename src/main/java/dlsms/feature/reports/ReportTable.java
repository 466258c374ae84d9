package dlsms.feature.reports;

import dlsms.core.model.value.Proof;
import dlsms.feature.reports.Reports.Report;
import dlsms.integration.sheet.SheetWriter;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The tables in which a report can be exported as a spreadsheet. */
public enum ReportTable {
    /** A row for each hour of each weekday, by area. */
    HOURS("area", "weekday", "hour", "open_minutes", "reserved_minutes", "used_minutes", "lent_minutes") {
        @Override
        Stream<List<String>> rows(Report report) {
            return report.areas().stream().flatMap(this::rows);
        }

        private Stream<List<String>> rows(BranchReport.Area area) {
            return area.hours().entrySet().stream()
                    .map(entry -> row(
                            Stream.of(area.name(), entry.getKey().day().name()),
                            entry.getKey().hour(),
                            entry.getValue().open(),
                            entry.getValue().reserved(),
                            entry.getValue().used(),
                            entry.getValue().lent()));
        }
    },

    /** A row for each area. */
    AREAS(
            "area",
            "median_wait_minutes",
            "seats",
            "reservations",
            "used",
            "no_shows",
            "cancelled",
            "open_minutes",
            "reserved_minutes",
            "used_minutes",
            "waiters_told",
            "proven_network",
            "proven_code",
            "proven_desk",
            "proven_gate",
            "lent_seats",
            "lent_minutes") {
        @Override
        Stream<List<String>> rows(Report report) {
            return report.areas().stream().flatMap(this::rows);
        }

        private Stream<List<String>> rows(BranchReport.Area area) {
            String medianWaitMinutes = area.medianWait()
                    .map(Duration::toMinutes)
                    .map(Object::toString)
                    .orElse("");
            return Stream.of(row(
                    Stream.of(area.name(), medianWaitMinutes),
                    area.seats(),
                    area.reservations(),
                    area.used(),
                    area.noShows(),
                    area.cancelled(),
                    area.total().open(),
                    area.total().reserved(),
                    area.total().used(),
                    area.notifiedCount(),
                    area.provenCheckIns(Proof.NETWORK),
                    area.provenCheckIns(Proof.CODE),
                    area.provenCheckIns(Proof.DESK),
                    area.provenCheckIns(Proof.GATE),
                    area.lentSeats(),
                    area.total().lent()));
        }
    },

    /** A row for each month, and a last one for the whole period. */
    MONTHS(
            "first_day",
            "last_day",
            "occupancy_percent",
            "open_days",
            "open_minutes",
            "used_minutes",
            "peak_seats",
            "reservations",
            "used",
            "no_shows",
            "cancelled",
            "lent_minutes") {
        @Override
        Stream<List<String>> rows(Report report) {
            return Stream.concat(report.months().stream(), Stream.of(report.summary()))
                    .map(each -> row(
                            Stream.of(
                                    each.first().toString(),
                                    each.last().toString(),
                                    each.occupancyPercent()
                                            .map(Object::toString)
                                            .orElse("")),
                            each.openDays(),
                            each.openMinutes(),
                            each.usedMinutes(),
                            each.peakSeats(),
                            each.reservations(),
                            each.used(),
                            each.noShows(),
                            each.cancelled(),
                            each.lentMinutes()));
        }
    },

    /** A row for each kind of loan place, with the current figures. */
    LOANS("kind", "places", "lent", "out_of_order", "overdue_keys") {
        @Override
        Stream<List<String>> rows(Report report) {
            return report.loans().stream()
                    .map(each -> row(
                            Stream.of(each.kind().name()),
                            each.placeCount(),
                            each.lentCount(),
                            each.outOfOrderCount(),
                            each.overdueKeyCount()));
        }
    };

    /** The columns that hold text. All others are numeric. */
    private static final Set<String> TEXT_COLUMNS = Set.of("area", "weekday", "first_day", "last_day", "kind");

    private final List<String> header;

    ReportTable(String... header) {
        this.header = List.of(header);
    }

    abstract Stream<List<String>> rows(Report report);

    private static List<String> row(Stream<String> texts, long... numbers) {
        return Stream.concat(texts, LongStream.of(numbers).mapToObj(Long::toString))
                .toList();
    }

    /** @param isExcel true for an Excel workbook, false for CSV */
    public byte[] toSpreadsheet(Report report, boolean isExcel) {
        var rows = Stream.concat(Stream.of(header), rows(report));
        return SheetWriter.write(rows.toList(), isExcel, column -> !TEXT_COLUMNS.contains(header.get(column)));
    }
}
