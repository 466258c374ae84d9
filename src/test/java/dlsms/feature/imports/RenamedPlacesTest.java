package dlsms.feature.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.feature.loans.AllocationFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The library "Lane" is now "Harbour", and its "Reading Room" is now the "Great Hall". */
@Tier.All
class RenamedPlacesTest {

    private static final String AREAS = "/v1/branches/Lane/areas";
    private static final List<String> KINDS = List.of("seats", "openingHours", "bookingRules", "loans", "reservations");

    private WebNode node;
    private JsonCalls staff;
    private ImportExportClient files;
    private LocalDate day;

    @BeforeEach
    void renameLibraryAndArea(@TempDir Path folder) throws IOException {
        node = WebNode.empty(folder);
        staff = JsonCalls.staff(node);
        files = new ImportExportClient(staff);
        day = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(2);
        imported("seats", "branch,area,label\nLane,Reading Room,A1\nLane,Reading Room,A2\nLane,Reading Room,A3");
        imported("openingHours", "branch,day,opens,closes,time_zone\nLane,,,,UTC");
        imported("users", "student_id,name\nS1,Ann");
        staff.ok("PATCH " + AREAS + "/Reading Room", "{'name':'Great Hall','names':{'de':'Großer Saal'}}");
        staff.ok("PATCH /v1/branches/Lane", "{'name':'Harbour','names':{'de':'Hafen'}}");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void importFindsTheSeatsUnderEveryName() {
        JsonObject report = imported(
                "seats",
                "branch,area,label,power\nHarbour,Great Hall,A1,yes\nhafen,GROSSER  SAAL,A2,yes\n"
                        + "Lane,Reading Room,A3,yes");

        assertThat(report.get("changed").getAsInt()).isEqualTo(3);
        assertThat(areas()).containsExactly("Great Hall 3");
        assertThat(report.toString())
                .contains("Harbour, Great Hall, A3", "'Reading Room' read as 'Great Hall'", "'Lane' read as 'Harbour'");
        assertThat(files.take("seats", "branch,area,label\nHarbour,Great Hall,A1\nLane,Reading Room,A1"))
                .contains("is already in row 2");
    }

    @Test
    void hoursImportFindsTheLibraryInListsAndGrids() {
        assertThat(imported("openingHours", "branch,day,opens,closes\nHarbour,Mo-Fr,08:00,20:00")
                        .toString())
                .contains("\"Harbour\"");
        assertThat(imported("openingHours", ",area,Mo-Fr,Sa-So\nHafen,Great Hall,09:00-17:00,closed")
                        .toString())
                .contains("Harbour, Great Hall");

        assertThat(files.rows("openingHours"))
                .contains("Harbour,,MONDAY,08:00,20:00,,", "Harbour,Great Hall,MONDAY,09:00,17:00,,");
        assertThat(files.take("openingHours", "Site,day,opens,closes\nHarbour,Mo,08:00,20:00"))
                .contains("is a place");
    }

    @Test
    void everyExportHasTheCurrentNamesAndImportsWithoutAChange() {
        importEveryKind("Harbour,Great Hall");

        KINDS.forEach(kind -> assertThat(String.join("\n", files.rows(kind)))
                .as(kind)
                .contains("Harbour,Great Hall")
                .doesNotContain("Lane", "Reading Room"));
        assertThat(areas()).containsExactly("Great Hall 3");
        assertExportsChangeNothing();
    }

    @Test
    void rowWithoutALibraryFindsTheAreaByItsName() {
        imported("seats", "branch,area,label\nHarbour,Attic,A1");
        String times = ",S1," + day + " 10:00," + day + " 11:00";

        assertThat(imported("reservations", "area,label,student_id,start,end\nGreat Hall,A1" + times)
                        .toString())
                .contains("S1 at Harbour, Great Hall, A1");
        assertThat(files.take("reservations", "branch,area,label,student_id,start,end\nHarbour,Great Hall,A9" + times))
                .contains("there is no seat 'Harbour, Great Hall, A9'");
    }

    @Test
    void filesMeanTheAreaThatHasTheFreedNameAndRequestsTheOneWithThatId() {
        importEveryKind("Lane,Reading Room");
        imported("seats", "branch,area,label\nHarbour,Annex,A1");
        staff.ok("PATCH " + AREAS + "/Annex", "{'name':'Reading Room'}");

        assertThat(imported("seats", "branch,area,label\nHarbour,Reading Room,A2")
                        .toString())
                .contains("Harbour, Reading Room, A2", "the place that has this name now, not as 'Great Hall'");

        assertThat(areas()).containsExactly("Great Hall 3", "Reading Room 2");
        assertThat(seatCount("Lane", "Reading Room")).isEqualTo(3);
        assertExportsChangeNothing();
    }

    @Test
    void requestsAcceptTheNamesAndAnswerWithTheIds() {
        assertThat(List.of(
                        seatCount("Harbour", "Great Hall"),
                        seatCount("hafen", "großer saal"),
                        seatCount("-", "Great Hall")))
                .containsOnly(3);
        assertThat(staff.ok("POST /v1/branches/Harbour/seats", "{'area':'Great Hall'}")
                        .toString())
                .contains("\"branch\":\"Lane\"", "\"area\":\"Reading Room\"");
        assertThat(staff.ok("PATCH /v1/users/student:S1", "{'staff_of':{'branches':['Harbour']}}")
                        .get("staff_branches"))
                .hasToString("[\"Lane\"]");
        assertThat(staff.outcome("GET /v1/branches/Harbour/seats?retired=true", ""))
                .isEqualTo("OK");
    }

    @Test
    void holidayCalendarMayCallTheLibraryByAnyName() {
        for (String name : List.of("Harbour", "Hafen", "Lane")) {
            String calendar = "BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART;VALUE=DATE:%s\nSUMMARY:%s closed\n"
                            .formatted(day.format(DateTimeFormatter.BASIC_ISO_DATE), name)
                    + "END:VEVENT\nEND:VCALENDAR\n";
            String request = "{'branch':'Harbour','file':'%s'}"
                    .formatted(Base64.getEncoder().encodeToString(calendar.getBytes(UTF_8)));

            assertThat(staff.ok("POST /v1/openingHours:findHolidays", request).toString())
                    .contains("\"closed\":true");
        }
    }

    @Test
    void areaCannotTakeTheNameOfAnAreaWithLockers() {
        imported("loans", "branch,area,label,kind\nHarbour,Basement,L1,locker");

        assertThat(staff.outcome("PATCH " + AREAS + "/Great Hall", "{'name':'basement'}"))
                .isEqualTo("PLACE_NAME_TAKEN");
    }

    private void importEveryKind(String place) {
        imported("openingHours", "branch,area,day,opens,closes\n" + place + ",Mo-So,08:00,20:00");
        imported("bookingRules", "branch,area,rule,value\n" + place + ",minutes_max,240");
        imported("loans", "branch,area,label,kind\n" + place + ",L1,locker\n" + place + ",A3,seat");
        imported(
                "reservations",
                "branch,area,label,student_id,start,end\n" + place + ",A1,S1," + day + " 10:00," + day + " 11:00");
    }

    private void assertExportsChangeNothing() {
        for (String kind : KINDS) {
            JsonObject report = files.take(kind, files.export(kind, "CSV"));
            assertThat(Stream.of("problem_count", "added", "changed", "missing").map(report::get))
                    .as("%s: %s", kind, report)
                    .allMatch(count -> count.getAsInt() == 0);
        }
    }

    private JsonObject imported(String kind, String table) {
        JsonObject report = files.take(kind, table.getBytes(UTF_8));
        assertThat(report.get("problems")).hasToString("[]");
        return report;
    }

    private List<String> areas() {
        return AllocationFixture.objects(staff.get(AREAS), "areas").stream()
                .map(area -> area.get("name").getAsString() + " " + area.get("seat_count"))
                .toList();
    }

    private int seatCount(String branch, String area) {
        return staff.get("/v1/branches/" + branch + "/seats?area=" + area)
                .getAsJsonArray("seats")
                .size();
    }
}
