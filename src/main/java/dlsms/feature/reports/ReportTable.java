package dlsms.feature.reports;

import dlsms.core.model.value.Proof;
import dlsms.feature.reports.Reports.Report;
import dlsms.integration.language.Language;
import dlsms.integration.sheet.SheetWriter;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The tables of a report as CSV files, whose columns programs rely on. {@link ReportWorkbook} has them for people. */
public enum ReportTable {
    /** A row for each hour of each weekday, by area. */
    HOURS("area", "weekday", "hour", "open_minutes", "reserved_minutes", "used_minutes", "lent_minutes") {
        @Override
        Stream<List<String>> rows(Report report, Language language) {
            return report.areas().stream()
                    .flatMap(area -> report.hoursOf(area).stream()
                            .map(hour -> hourRow(
                                    report.areaName(area, language),
                                    hour,
                                    area.hours().get(hour))));
        }

        private List<String> hourRow(String areaName, BranchReport.Hour hour, SeatMinutes minutes) {
            return row(
                    Stream.of(areaName, hour.day().name()),
                    hour.hour(),
                    minutes.open(),
                    minutes.reserved(),
                    minutes.used(),
                    minutes.lent());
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
        Stream<List<String>> rows(Report report, Language language) {
            return report.areas().stream().map(area -> areaRow(report.areaName(area, language), area));
        }

        private List<String> areaRow(String name, BranchReport.Area area) {
            String medianWaitMinutes = area.medianWait()
                    .map(Duration::toMinutes)
                    .map(Object::toString)
                    .orElse("");
            return row(
                    Stream.of(name, medianWaitMinutes),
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
                    area.total().lent());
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
        Stream<List<String>> rows(Report report, Language language) {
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
        Stream<List<String>> rows(Report report, Language language) {
            return report.loans().stream()
                    .map(each -> row(
                            Stream.of(each.kind().name()),
                            each.placeCount(),
                            each.lentCount(),
                            each.outOfOrderCount(),
                            each.overdueKeyCount()));
        }
    },

    /** A row for each area that had a round. */
    ROUNDS("area", "rounds", "seats", "checked_in_seats", "empty_seats", "unreserved_seats") {
        @Override
        Stream<List<String>> rows(Report report, Language language) {
            return report.rounds().stream()
                    .map(each -> row(
                            Stream.of(report.areaName(each.area(), language)),
                            each.rounds(),
                            each.seats(),
                            each.checkedIn(),
                            each.empty(),
                            each.unreserved()));
        }
    },

    /** A row for each area with requests that got no seat. */
    UNMET_AREAS("area", "requests", "peak_requests", "additional_seats") {
        @Override
        Stream<List<String>> rows(Report report, Language language) {
            return report.unmetDemand().stream()
                    .map(each -> row(
                            Stream.of(report.areaName(each.area(), language)),
                            each.requests(),
                            each.peak(),
                            each.additionalSeats()));
        }
    },

    /** A row for each hour of each weekday with requests that got no seat, by area. */
    UNMET_HOURS("area", "weekday", "hour", "requests") {
        @Override
        Stream<List<String>> rows(Report report, Language language) {
            return report.unmetDemand().stream()
                    .flatMap(each -> report.inWeekOrder(each.requestsByHour().keySet()).stream()
                            .map(hour -> row(
                                    Stream.of(
                                            report.areaName(each.area(), language),
                                            hour.day().name()),
                                    hour.hour(),
                                    each.requestsByHour().get(hour))));
        }
    };

    private final List<String> header;

    ReportTable(String... header) {
        this.header = List.of(header);
    }

    abstract Stream<List<String>> rows(Report report, Language language);

    private static List<String> row(Stream<String> texts, long... numbers) {
        return Stream.concat(texts, LongStream.of(numbers).mapToObj(Long::toString))
                .toList();
    }

    /** @param language the language of the areas' names */
    byte[] toCsv(Report report, Language language) {
        return SheetWriter.writeCsv(
                Stream.concat(Stream.of(header), rows(report, language)).toList());
    }
}
