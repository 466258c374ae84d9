package dlsms.feature.reports;

import static dlsms.feature.reports.ReportedLibrary.BRANCH;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Downloads a report on two renamed areas with one seat each, which were open from 8:00 to 10:00 on two days. */
class ReportSheetsTest extends SingleNodeTestBase {

    private static final LocalDate SUNDAY = LocalDate.of(2026, 5, 31);

    private ReportedLibrary lane;
    private LocalDate firstDay = SUNDAY;

    @BeforeEach
    void open() {
        lane = new ReportedLibrary(node);
        lane.staff().ok("PATCH /v1/settings", "{'keep_names_days':0}");
        lane.addSeat("Hall", "A1");
        lane.addSeat("Annexe", "B1");
        lane.setHours("UTC", "08:00", "10:00");
        lane.importStay("Hall", "A1", SUNDAY, "08:00", "09:30");
        lane.importStay("Annexe", "B1", SUNDAY.plusDays(1), "09:00", "10:00");
        lane.staff().ok("PATCH " + BRANCH, "{'name':'Law Library','name_de':'Juridicum'}");
        lane.staff().ok("PATCH " + BRANCH + "/areas/Hall", "{'name':'Great Hall','name_de':'Großer Saal'}");
        lane.staff().ok("PATCH " + BRANCH + "/areas/Annexe", "{'name':'West Wing'}");
    }

    private byte[] download(String query) throws IOException {
        return download(node, firstDay, query);
    }

    /** Downloads a table for two days. */
    static byte[] download(WebNode node, LocalDate firstDay, String query) throws IOException {
        String path =
                BRANCH + "/report:export?first_day=" + firstDay + "&last_day=" + firstDay.plusDays(1) + "&" + query;
        try (InputStream body = node.open(node.byStaff(path)).body()) {
            return body.readAllBytes();
        }
    }

    private List<String> workbook(String table, String language) throws IOException {
        return rowsOf(download("table=" + table + "&language=" + language));
    }

    /** Returns the workbook's rows. A rate is followed by a percent sign, and other numbers are in brackets. */
    static List<String> rowsOf(byte[] file) throws IOException {
        try (var workbook = new ReadableWorkbook(new ByteArrayInputStream(file), new ReadingOptions(true, false))) {
            return workbook.getFirstSheet().read().stream()
                    .map(row -> row.stream().map(ReportSheetsTest::text).collect(Collectors.joining("|")))
                    .toList();
        }
    }

    private static String text(Cell cell) {
        if (cell == null || cell.getType() != CellType.NUMBER) {
            return cell == null ? "" : cell.getText();
        }
        return cell.getDataFormatString().endsWith("%")
                ? cell.asNumber().movePointRight(2).stripTrailingZeros().toPlainString() + "%"
                : "[" + cell.asNumber().stripTrailingZeros().toPlainString() + "]";
    }

    @Test
    void areasHaveThePagesWordsHoursRatesAndATotal() throws IOException {
        assertThat(workbook("AREAS", "en"))
                .startsWith(
                        "Law Library · All figures by area",
                        "31 May 2026 – 1 June 2026",
                        "Area|Seats|Occupancy rate|Seat hours used|Seat hours available|Seat hours reserved|Reserved"
                                + "|Reservations|Check-ins|No-shows|No-show rate|Cancelled",
                        "Great Hall|[1]|37.5%|[1.5]|[4]|[1.5]|37.5%|[1]|[1]|[0]|0%|[0]",
                        "West Wing|[1]|25%|[1]|[4]|[1]|25%|[1]|[1]|[0]|0%|[0]",
                        "Total|[2]|31.25%|[2.5]|[8]|[2.5]|31.25%|[2]|[2]|[0]|0%|[0]");
    }

    @Test
    void totalCountsASeatOnceThatHasMovedToAnotherArea() throws IOException {
        int seat = lane.addSeat("Hall", "A2");
        lane.waitUntil(lane.at(1, "00:00"));
        lane.changeSeat(seat, "'area':'Annexe'");
        lane.waitUntil(lane.at(2, "00:00"));
        firstDay = lane.firstDay;

        assertThat(workbook("AREAS", "en").subList(3, 6))
                .map(row -> row.split("\\|")[1])
                .containsExactly("[2]", "[2]", "[3]");
    }

    @Test
    void monthsAreInTheReadersLanguage() throws IOException {
        assertThat(workbook("MONTHS", "de"))
                .map(row -> row.split("\\|")[0])
                .startsWith(
                        "Juridicum · Auslastung nach Monaten",
                        "31. Mai 2026 – 1. Juni 2026",
                        "Monat",
                        "Mai 2026",
                        "Juni 2026",
                        "Gesamter Zeitraum");
        assertThat(workbook("AREAS", "de-AT")).anyMatch(row -> row.startsWith("Großer Saal|"));
        assertThat(workbook("AREAS", "nonsense")).anyMatch(row -> row.startsWith("Great Hall|"));
    }

    @Test
    void hoursStartOnTheFirstWeekday() throws IOException {
        assertThat(workbook("HOURS", "en").get(3)).startsWith("Great Hall|Monday|");
        lane.staff().ok("POST /v1/bookingRules:set", "{'branch':'Lane','week_start':7}");
        assertThat(workbook("HOURS", "en").get(4)).isEqualTo("Great Hall|Sunday|[0.375]|50%|[0.5]|[1]|[0.5]|50%");
    }

    @Test
    void loansHaveARateAndATotal() throws IOException {
        lane.staff().ok("POST " + BRANCH + "/loanPlaces", "{'kind':'LOCKER','area':'Hall','labels':'L1-L4'}");
        lane.staff()
                .ok(
                        "POST /v1/loans",
                        "{'place_id':1,'user':'1','first_day':'%s','last_day':'%1$s'}".formatted(lane.firstDay));

        assertThat(workbook("LOANS", "en")).endsWith("Lockers|[4]|[1]|25%|[0]|[0]", "Total|[4]|[1]|25%|[0]|[0]");
    }

    @Test
    void csvKeepsItsColumnNamesAndMinutes() throws IOException {
        assertThat(new String(download("format=CSV&table=HOURS"), StandardCharsets.UTF_8).lines())
                .startsWith("\ufeffarea,weekday,hour,open_minutes,reserved_minutes,used_minutes,lent_minutes")
                .contains("Great Hall,SUNDAY,9,60,30,30,0")
                .hasSize(9);
    }
}
