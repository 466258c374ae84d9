package dlsms.feature.imports.people;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which blocks and cards an import of people may change. */
@Tier.All
class BlocksAndCardsOverHttpTest {

    private WebNode node;
    private JsonCalls staff;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.empty(folder);
        staff = JsonCalls.staff(node);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private JsonObject imports(String table) {
        return staff.ok("POST /v1/users:import", "{'file':'" + encode(table) + "'}");
    }

    private static String encode(String table) {
        return Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
    }

    private JsonObject user(String id) {
        return staff.get("/v1/users/student:" + id);
    }

    private List<Boolean> blocks(String... ids) {
        return List.of(ids).stream()
                .map(id -> user(id).get("blocked").getAsBoolean())
                .toList();
    }

    @Test
    void importLiftsItsOwnBlocksAndNeverThoseOfStaff() {
        String table =
                "student_id,name,valid_until,blocked_until\nA,Ana,%s,\nB,Bo,2999-01-01,%s\nC,Cy,%1$s,\nD,Di,%1$s,\n";
        imports(table.formatted("2999-01-01", ""));
        staff.ok("PATCH /v1/users/student:C", "{'blocked':true}");
        imports(table.formatted("2020-01-01", "2999-01-01"));
        assertThat(blocks("A", "B", "C", "D")).containsOnly(true);

        staff.ok("PATCH /v1/users/student:D", "{'blocked':true}");
        staff.ok("PATCH /v1/users/student:A", "{'group':'doctoral'}");
        imports("student_id,name\nA,Ana\n");
        assertThat(blocks("A"))
                .as("after a file that says nothing about blocks")
                .containsOnly(true);

        imports(table.formatted("2999-01-01", ""));
        imports("student_id,blocked\nC,no\n");
        assertThat(blocks("A", "B", "C", "D")).containsExactly(false, false, true, true);
    }

    @Test
    void nobodyReservesBeyondTheirImportedExpiryDate() {
        staff.ok("POST /v1/seats:import", "{'file':'" + encode("branch,area,label\nMain,Hall,H1\n") + "'}");
        JsonCalls ana = JsonCalls.student(node, "A");
        LocalDate lastDay =
                LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(3);
        String table = "student_id,name,valid_until\nA,A,%s\n";
        imports(table.formatted(lastDay));

        assertThat(ana.send("POST /v1/reservations", noonOf(lastDay.plusDays(1)))
                        .body())
                .contains("ACCOUNT_NOT_VALID_THEN");
        ana.ok("POST /v1/reservations", noonOf(lastDay));
        assertThat(user("A").get("valid_until_time").getAsString()).isEqualTo(lastDay.plusDays(1) + "T00:00:00Z");

        assertThat(imports(table.formatted(lastDay.plusDays(1))).toString()).contains("new dates");
        ana.ok("POST /v1/reservations", noonOf(lastDay.plusDays(1)));
        imports("student_id,valid_until,blocked\nA,%s,no\n".formatted(lastDay));
        assertThat(ana.outcome("POST /v1/reservations", noonOf(lastDay.plusDays(2))))
                .isEqualTo("ACCOUNT_NOT_VALID_THEN");
        imports("student_id,valid_until\nA,\n");
        ana.ok("POST /v1/reservations", noonOf(lastDay.plusDays(2)));
    }

    @Test
    void personWhoIsNotMarkedAsBlockedIsStillBlockedByTheOtherColumns() {
        imports("student_id,name,blocked_until\nC,Cy,2999-01-01\n");

        imports("""
                student_id,name,blocked,status,valid_until
                A,Ana,no,active,2001-01-01
                B,Bo,no,withdrawn,2999-01-01
                C,Cy,no,active,2999-01-01
                """);

        assertThat(blocks("A", "B", "C")).containsOnly(true);
    }

    @Test
    void olderExportNeitherSetsNorLiftsBlocks() {
        imports("student_id,name,status\nA,Ana,\nB,Bo,withdrawn\nC,Cy,\nD,Di,\n");
        staff.ok("PATCH /v1/users/student:C", "{'blocked':true}");
        String export = exportedPeople();
        imports("student_id,status,blocked\nA,,yes\nB,active,\n");
        staff.ok("PATCH /v1/users/student:C", "{'blocked':false}");

        assertThat(imports(export).getAsJsonArray("conflicts"))
                .hasSize(3)
                .allSatisfy(each -> assertThat(each.toString()).contains("has changed since the export"));
        assertThat(blocks("A", "B", "C", "D")).containsExactly(true, false, false, false);
    }

    @Test
    void editedCellsOfAnExportApply() {
        imports("student_id,name,status,blocked\nA,Ana,,\nB,Bo,,yes\nC,Cy,withdrawn,\nD,Di,,\n");
        String edited = exportedPeople()
                .replace("Ana,,,no", "Ana,,,yes")
                .replace("Bo,,,yes", "Bo,,,no")
                .replace("Cy,,,yes", "Cy,,,no")
                .replace("Di,,,no", "Di,,,yes");
        imports("student_id,status\nD,withdrawn\n");

        assertThat(imports(edited).get("conflicts").toString()).contains("stays blocked because of status");

        imports("student_id,status\nD,active\n");
        assertThat(blocks("A", "B", "C", "D")).containsExactly(true, false, true, true);
    }

    @Test
    void blockedCellAppliesIfItsCausesAreEdited() {
        imports("student_id,name,blocked\nA,Ana,no\nB,Bo,yes\nC,Cy,no\n");

        JsonObject report = imports("student_id,blocked,block_causes\nA,yes,fines\nB,no,\nC,yes,\n");

        assertThat(report.getAsJsonArray("conflicts")).isEmpty();
        assertThat(blocks("A", "B", "C")).containsExactly(true, false, true);
    }

    @ParameterizedTest
    @CsvSource({"messages,''", "block_causes,valid_until"})
    void exportedYesEndsWithTheBlockThatItReports(String keptColumn, String cell) {
        imports("student_id,name,valid_until\nA,Ana,2001-01-01\n");

        imports("student_id,blocked,%s\nA,yes,%s\n".formatted(keptColumn, cell));
        imports("student_id,valid_until\nA,2999-01-01\n");

        assertThat(blocks("A")).containsOnly(false);
    }

    @Test
    void exportWithRenewedDatesCanBeImportedTwice() {
        imports("student_id,name,valid_until\nA,Ana,2001-01-01\n");
        List<String> lines = exportedPeople().lines().toList();
        String renewed = lines.getFirst() + ",valid_until\n" + lines.getLast() + ",2999-01-01\n";

        imports(renewed);
        imports(renewed);

        assertThat(blocks("A")).containsOnly(false);
    }

    @Test
    void exportedBlockAppliesToANewAccount() {
        imports("student_id,name,blocked,block_causes\nA,Ana,yes,staff\n");

        assertThat(blocks("A")).containsOnly(true);
    }

    @Test
    void datesBeginAtLocalMidnightIfOnlyABranchHasATimeZone() {
        staff.ok("POST /v1/seats:import", "{'file':'" + encode("branch,area,label\nMain,Hall,H1\n") + "'}");
        staff.ok("POST /v1/openingHours:set", "{'branch':'Main','time_zone':'Pacific/Honolulu'}");
        ZoneId zone = ZoneId.of("Pacific/Honolulu");
        LocalDate today = LocalDate.ofInstant(node.testNode.clock.now(), zone);

        imports("student_id,name,valid_until,blocked_until\nA,Ana,%s,\nB,Bo,,%s\n"
                .formatted(today.plusDays(1), today.plusDays(2)));

        String midnight = today.plusDays(2).atStartOfDay(zone).toInstant().toString();
        assertThat(user("A").get("valid_until_time").getAsString()).isEqualTo(midnight);
        assertThat(user("B").get("imported_block_end_time").getAsString()).isEqualTo(midnight);
    }

    @Test
    void onlyMembershipCancelsALeaversExpiry() {
        imports("student_id,name\nA,Ana\nB,Bo\nC,Cy\n");
        List<String> ids = List.of("A", "B", "C");
        ids.forEach(id -> staff.ok("POST /v1/users:end", "{'user_ids':[%s],'days':30}".formatted(user(id).get("id"))));

        imports(exportedPeople());
        JsonObject report = imports("student_id,status,valid_until\nA,withdrawn,\nB,,2001-01-01\nC,active,\n");
        imports("student_id,card\nA,1\nB,2\n");

        assertThat(ids).map(id -> user(id).has("end_time")).containsExactly(true, true, false);
        assertThat(report.getAsJsonArray("rows").get(2).toString()).contains("is no longer a leaver");
    }

    private String exportedPeople() {
        return staff.send("GET /v1/users:export?format=CSV", "").body();
    }

    private static String noonOf(LocalDate day) {
        Instant noon = day.atTime(12, 0).toInstant(ZoneOffset.UTC);
        return "{'seat_id':1,'start_time':'%s','end_time':'%s'}".formatted(noon, noon.plus(Duration.ofHours(1)));
    }

    @Test
    void statusLiftsAnImportedBlock() {
        imports("student_id,name,status\nA,Ana,withdrawn\n");
        assertThat(blocks("A")).containsOnly(true);
        imports("student_id,name,status\nA,Ana,active\n");
        assertThat(blocks("A")).containsOnly(false);
    }

    @Test
    void eachColumnLiftsOnlyItsOwnBlock() {
        imports("student_id,name,status,blocked_until,blocked\nA,Ana,withdrawn,,\nB,Bo,,2999-01-01,\nC,Cy,,,yes\n");

        imports("student_id,valid_until\nA,\nB,2999-01-01\nC,2999-01-01\n");
        assertThat(blocks("A", "B", "C")).containsOnly(true);
        imports("student_id,status\nA,active\nB,active\nC,active\n");
        assertThat(blocks("A", "B", "C")).containsExactly(false, true, true);
        assertThat(imports("student_id,status\nB,withdrawn\n").toString())
                .contains("now because of status and blocked_until");
        imports("student_id,status\nB,active\n");
        imports("student_id,blocked\nB,yes\nC,no\n");
        imports("student_id,blocked_until\nB,\n");
        assertThat(blocks("B", "C")).containsExactly(true, false);
    }

    @Test
    void liftingABlockByStaffLeavesWhatWasImportedMeanwhile() {
        imports("student_id,name\nA,Ana\nB,Bo\nC,Cy\n");
        List<String> ids = List.of("A", "B", "C");
        ids.forEach(id -> staff.ok("PATCH /v1/users/student:" + id, "{'blocked':true}"));
        imports("student_id,status,blocked\nA,withdrawn,\nB,,yes\nC,withdrawn,\n");
        imports("student_id,status\nC,active\n");
        assertThat(blocks("A", "B", "C")).containsOnly(true);

        ids.forEach(id -> staff.ok("PATCH /v1/users/student:" + id, "{'blocked':false}"));

        assertThat(blocks("A", "B", "C")).containsExactly(true, true, false);
        assertThat(user("A").get("block_columns").toString()).isEqualTo("[\"status\"]");
    }

    @Test
    void blockedPersonKeepsTheExpiryDateOfTheSameRow() {
        LocalDate lastDay =
                LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(3);

        imports("student_id,name,blocked,valid_until\nA,Ana,yes,%s\n".formatted(lastDay));
        imports("student_id,blocked\nA,no\n");

        assertThat(user("A").toString()).contains(lastDay.plusDays(1) + "T00:00:00Z");
    }

    @Test
    void importingAnExportChangesNobodysBlock() {
        LocalDate soon =
                LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(3);
        imports("""
                student_id,name,blocked,status,valid_until,blocked_until
                A,Ana,no,active,%s,
                B,Bo,yes,,,
                C,Cy,no,withdrawn,,
                D,Di,no,,2001-01-01,
                E,Ed,no,,,%1$s
                F,Fay,,,,
                G,Gus,,,,
                H,Hal,,,,%1$s
                """.formatted(soon));
        staff.ok("PATCH /v1/users/student:F", "{'blocked':true}");
        staff.ok("PATCH /v1/users/student:G", "{'blocked':true,'blocked_until_time':'%sT00:00:00Z'}".formatted(soon));
        staff.ok("PATCH /v1/users/student:H", "{'blocked':true}");
        List<String> ids = List.of("A", "B", "C", "D", "E", "F", "G", "H");
        List<JsonObject> before = ids.stream().map(this::user).toList();

        JsonObject report = imports(exportedPeople());

        assertThat(List.of("problems", "conflicts", "rows"))
                .allSatisfy(list -> assertThat(report.getAsJsonArray(list)).isEmpty());
        assertThat(ids.stream().map(this::user)).isEqualTo(before);
    }

    @Test
    void reportNamesTheBlocksThatOnlyStaffCanLift() {
        imports("student_id,name\nA,Ana\nB,Bo\nC,Cy\n");
        List.of("B", "C").forEach(id -> staff.ok("PATCH /v1/users/student:" + id, "{'blocked':true}"));

        assertThat(imports("student_id,blocked\nA,no\nB,no\nC,yes\n").getAsJsonArray("conflicts"))
                .singleElement()
                .asString()
                .contains("\"B\"", "stays blocked");
    }

    @Test
    void staffAreBlockedByTheirStatusButNotByAnExpiredCard() {
        imports("student_id,name\nL,Lena\n");
        staff.ok("PATCH /v1/users/student:L", "{'role':'STAFF'}");

        imports("student_id,valid_until,blocked_until\nL,2020-01-01,2999-01-01\n");
        assertThat(blocks("L")).containsOnly(false);
        assertThat(imports("student_id,status\nL,withdrawn\n").toString()).contains("loses its staff rights");
        assertThat(blocks("L")).containsOnly(true);
    }

    @Test
    void cardPassesOnlyBetweenPeopleWhomTheFileLists() {
        imports("student_id,name,card\nD,Diana Holt,7300518\n");

        assertThat(imports("student_id,name,card\nV,Vera Lind,73-00-518\n")
                        .get("problems")
                        .toString())
                .contains("is the card of Diana Holt (D)");
        assertThat(imports("student_id,name,card\nV,Vera,A:1\nW,Wim,A1\n")
                        .get("problems")
                        .toString())
                .contains("row 2");
        assertThat(user("D").get("card").getAsString()).isEqualTo("7300518");

        imports("student_id,name,card\nV,Vera Lind,7300518\nD,Diana Holt,7300519\n");
        assertThat(user("V").get("card").getAsString()).isEqualTo("7300518");
    }
}
