package dlsms.feature.imports;

import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.model.value.Role;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.service.grpc.Gzip;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UploadsOverHttpTest {

    private static final String ADMINISTRATOR = "{'staff_of':{'role':'ADMINISTRATOR'}}";

    private static WebNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void resultAndCodesAreKeptOnlyForTheImporterAndFollowAnErasure() {
        JsonCalls importer = JsonCalls.account(node, "importer", ADMINISTRATOR);
        JsonCalls colleague = JsonCalls.account(node, "colleague", ADMINISTRATOR);
        JsonObject report = json(node.send(post(
                importer.request("/v1/users:import").setHeader("Idempotency-Key", "term"),
                body("id,name\nK1,Ann\nK2,Ben\n"))));

        assertThat(importer.get("/v1/imports/term").toString()).contains("DONE", "\"added\":2");
        assertThat(importer.get("/v1/imports/term/codes").get("new_accounts")).isEqualTo(report.get("new_accounts"));
        assertThat(node.send(colleague.request("/v1/imports/term")).statusCode())
                .isEqualTo(404);
        assertThat(colleague.get("/v1/imports/term/codes").getAsJsonArray("new_accounts"))
                .isEmpty();

        importer.ok("POST /v1/users/student:K1:erase", "{}");
        assertThat(importer.get("/v1/imports/term/codes").toString())
                .contains("Ben")
                .doesNotContain("Ann");
        JsonCalls.staff(node).ok("PATCH /v1/users/student:K2", "{'role':'STAFF'}");
        assertThat(importer.get("/v1/imports/term/codes").getAsJsonArray("new_accounts"))
                .isEmpty();
    }

    @Test
    void codesOfBlockedStaffAndOfUsersWithAStaffRoleAreOmitted() {
        JsonCalls staff = JsonCalls.staff(node);
        sendWithKey("/v1/users:import", "roles", body("id,name\nR1,Ann\nR2,Ben\nR3,Cem\n"));

        staff.ok("PATCH /v1/users/student:R1", "{'role':'STAFF'}");
        staff.ok("PATCH /v1/users/student:R1", "{'blocked':true}");
        staff.ok("PATCH /v1/users/student:R2", ADMINISTRATOR);

        assertThat(staff.get("/v1/imports/roles/codes").getAsJsonArray("new_accounts"))
                .extracting(each -> each.getAsJsonObject().get("name").getAsString())
                .containsExactly("Cem");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'encoding':'ISO-8859-1'", "'cancel_reservations':true", "'columns':[{'title':'remark'}]"})
    void sameFileWithOtherOptionsIsNotARetry(String option) {
        String key = "hours" + option.hashCode();
        String path = "/v1/openingHours:import";
        String plain = body("branch,day,opens,closes,remark\nMain Library,Monday,8:00,20:00,\n");
        String other = plain.replace("}", "," + option.replace('\'', '"') + "}");
        sendWithKey(path, key, plain);

        assertThat(sendWithKey(path, key, plain).firstValue("Idempotency-Replayed"))
                .isPresent();
        assertThat(sendWithKey(path, key, other).firstValue("Idempotency-Replayed"))
                .isEmpty();
    }

    @Test
    @Tier.All
    void listOfAWholeUniversityIsComparedInOneFile() {
        String table = "student_id,name,remark\nS2021001,Alice,\n"
                + rows(100_000, at -> "L" + at + ",Person," + "x".repeat(80));
        assertThat(table.length()).isGreaterThan(8 << 20);

        assertThat(send("/v1/users:findMissing", table)).contains("S2021002").doesNotContain("S2021001");
    }

    @Test
    void allProblemsAreCountedAndTheFirstAreListed() {
        assertThat(send("/v1/users:import", "id,name,blocked\n" + rows(5_000, at -> "P" + at + ",Ann,maybe")))
                .contains("\"problem_count\":5000", "\"row\":2,", "\"row\":1001,")
                .doesNotContain("\"row\":1002,");
    }

    @Test
    @Tier.All
    void periodsOfOpeningHoursCannotFillTheHeap() {
        String table =
                "branch,day,opens,closes\n" + rows(5_000, at -> "B" + at + ",2030-01-01 - 2030-12-31,8:00,20:00");

        assertThat(send("/v1/openingHours:import", table)).contains("more than 100000 days");
    }

    @Test
    void usersWhoSwapCardsAreCountedOnce() {
        send("/v1/users:import", "id,name,card\nC1,Ann,one\nC2,Ben,two\n");

        assertThat(send("/v1/users:import", "id,card\nC1,two\nC2,one\n")).contains("\"changed\":2,\"unchanged\":0");
    }

    @Test
    @Tier.All
    void compressedUploadIsReadWithinTheSameLimit() {
        assertThat(sendCompressed(body("id,name\nZ1,Zoe\n").getBytes(StandardCharsets.UTF_8)))
                .contains("\"added\":1");
        assertThat(sendCompressed(new byte[46 << 20])).contains("more than 47185920 bytes");
    }

    @Test
    void uploadIsRefusedBeforeItsBodyIsSent() throws IOException {
        assertThat(statusWithoutBody("wrong", 40 << 20)).contains(" 401 ");
        assertThat(statusWithoutBody(node.token(WebNode.ALICE, Role.STUDENT), 40 << 20))
                .contains(" 403 ");
        assertThat(statusWithoutBody(JsonCalls.staff(node).token(), 46 << 20)).contains(" 413 ");
    }

    private static String statusWithoutBody(String token, int length) throws IOException {
        try (var socket =
                new Socket(InetAddress.getLoopbackAddress(), node.port().port())) {
            socket.setSoTimeout(60_000);
            String head = "POST /v1/users:import HTTP/1.1\r\nHost: x\r\n"
                    + "Authorization: Bearer %s\r\nContent-Length: %d\r\n\r\n";
            socket.getOutputStream().write(head.formatted(token, length).getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes(13), StandardCharsets.US_ASCII);
        }
    }

    private static HttpHeaders sendWithKey(String path, String key, String body) {
        var response = node.send(post(node.byStaff(path).setHeader("Idempotency-Key", key), body));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.headers();
    }

    private static String sendCompressed(byte[] body) {
        return node.send(node.byStaff("/v1/users:import")
                        .header("Content-Type", "application/json")
                        .header("Content-Encoding", "gzip")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(Gzip.compressed(body))))
                .body();
    }

    private static String send(String path, String table) {
        return node.send(post(node.byStaff(path).timeout(Duration.ofMinutes(3)), body(table)))
                .body();
    }

    private static String rows(int count, IntFunction<String> row) {
        return IntStream.range(0, count).mapToObj(row).collect(Collectors.joining("\n"));
    }

    private static String body(String table) {
        return "{\"file\":\"" + Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8)) + "\"}";
    }
}
