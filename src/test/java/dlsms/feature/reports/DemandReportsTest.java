package dlsms.feature.reports;

import static dlsms.feature.reports.DemandScenario.ATTIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.http.SingleNodeTestBase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the reports on rounds and unmet requests over HTTP, on a {@link DemandScenario}. */
class DemandReportsTest extends SingleNodeTestBase {

    private DemandScenario scenario;
    private LocalDate monday;

    @BeforeEach
    void run() {
        scenario = new DemandScenario(node);
        monday = scenario.lane.firstDay.plusDays(scenario.monday);
    }

    @Test
    void bothReportsOutliveErasureAndTheDeletionOfNames() {
        ReportedLibrary lane = scenario.lane;
        assertMondaysFigures();

        lane.staff().ok("POST /v1/users/9:erase", "");
        lane.staff().ok("PATCH /v1/settings", "{'keep_names_days':1}");
        lane.waitUntil(lane.at(scenario.monday + 5, "12:00"));
        await().until(() -> lane.report(scenario.monday).get("people").getAsInt() == 0);

        assertMondaysFigures();
    }

    private void assertMondaysFigures() {
        JsonObject report = scenario.lane.report(scenario.monday);
        assertThat(report.get("rounds")).isEqualTo(JsonParser.parseString("""
                [{area:'Annexe',rounds:1,seats:2,checked_in_seats:0,empty_seats:0,unreserved_seats:1},
                 {area:'Hall',rounds:1,seats:2,checked_in_seats:2,empty_seats:1,unreserved_seats:0}]"""));
        assertThat(report.get("unmet_demand")).isEqualTo(JsonParser.parseString("""
                [{area:'Attic <b>&',requests:1,peak_requests:1,additional_seats:1,
                  hours:[{weekday:1,hour:12,requests:1}]},
                 {area:'Hall',requests:5,peak_requests:5,additional_seats:5,
                  hours:[{weekday:1,hour:10,requests:5},{weekday:1,hour:11,requests:5}]}]"""));
    }

    @Test
    void requestForAnyAreaAddsNoAreaToTheUsage() {
        ReportedLibrary lane = scenario.lane;
        int day = scenario.monday + 2;
        scenario.seats.forEach(seat -> lane.changeSeat(seat, "'closed':true"));
        lane.staff()
                .ok(
                        "POST /v1/waitlist",
                        "{'user':'4','branch':'Lane','desired_time':'%s','desired_end_time':'%s'}"
                                .formatted(lane.at(day, "09:00"), lane.at(day, "10:00")));

        lane.waitUntil(lane.at(day, "10:00"));

        assertThat(lane.report(day).get("unmet_demand").toString()).contains("\"area\":\"\",\"requests\":1");
        assertThat(lane.byArea(day, "seats")).doesNotContainKey("");
    }

    @Test
    void sheetsHaveBothReports() throws IOException {
        assertThat(csv("ROUNDS"))
                .containsExactly(
                        "area,rounds,seats,checked_in_seats,empty_seats,unreserved_seats",
                        "Annexe,1,2,0,0,1",
                        "Hall,2,4,4,1,0");
        assertThat(csv("UNMET_AREAS"))
                .containsExactly("area,requests,peak_requests,additional_seats", ATTIC + ",1,1,1", "Hall,10,5,5");
        assertThat(csv("UNMET_HOURS"))
                .startsWith("area,weekday,hour,requests", ATTIC + ",MONDAY,12,1")
                .endsWith("Hall,TUESDAY,10,5", "Hall,TUESDAY,11,4");
        assertThat(workbook("ROUNDS"))
                .contains("Hall|[2]|[4]|[4]|[1]|25%|[0]|75%")
                .anyMatch(row -> row.startsWith("Total|[3]|[6]|[4]|[1]|25%|[1]|66.6"));
        assertThat(workbook("UNMET_AREAS"))
                .contains("Lane · Who got no seat?", "Hall|[10]|[5]|[5]", "Total|[11]||[6]")
                .anyMatch(row -> row.contains("People who only looked are missing"));
        assertThat(workbook("UNMET_HOURS")).contains(ATTIC + "|Monday|[0.5]|[1]", "Total|||[11]");
    }

    private List<String> csv(String table) throws IOException {
        byte[] file = ReportSheetsTest.download(node, monday, "format=CSV&table=" + table);
        return new String(file, StandardCharsets.UTF_8).substring(1).lines().toList();
    }

    private List<String> workbook(String table) throws IOException {
        return ReportSheetsTest.rowsOf(ReportSheetsTest.download(node, monday, "language=en&table=" + table));
    }
}
