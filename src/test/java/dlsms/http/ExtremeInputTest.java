package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.hours.OpenSpan;
import dlsms.core.model.Refusal;
import dlsms.service.Failure;
import dlsms.service.Problem;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Examples of times at the ends of the API's range, and of huge input. {@link ExtremeInputIT} tries every field. */
class ExtremeInputTest {

    private static final String BRANCH = "/v1/branches/Main Library";

    private static WebNode node;
    private static JsonCalls staff;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        staff = JsonCalls.staff(node);
        staff.ok("POST /v1/openingHours:set", "{'time_zone':'UTC'}");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String refusal(String call, String body) {
        HttpResponse<String> response = staff.send(call, body);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).hasSizeLessThan(1_200);
        return WebNode.json(response).get("detail").getAsString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"preview", "batchCreate"})
    void seriesPastTheYear9999IsRefused(String method) {
        String series = "{'user':'1','weeks':100,'reservations':"
                + "[{'seat_id':3,'start_time':'9999-12-31T10:00:00Z','end_time':'9999-12-31T11:00:00Z'}]}";

        assertThat(refusal("POST /v1/reservations:" + method, series))
                .isEqualTo("weeks leads to a day outside the years 1 to 9999");
    }

    @Test
    void daysOutsideTheYears1To9999AreRefused() {
        assertThat(refusal("GET " + BRANCH + "/openDays?from_date=9999-12-31&day_count=2", ""))
                .startsWith("day_count leads to a day outside");
        assertThat(refusal("GET " + BRANCH + "/report?last_day=0001-01-01", ""))
                .startsWith("last_day leads to a day outside");
    }

    @Test
    void lastDayEndsWithinItsYear() {
        assertThat(staff.get(BRANCH + "/openDays?from_date=9999-12-31&day_count=1")
                        .toString())
                .contains("9999-12-31T23:59:59.999999Z");
    }

    @Test
    void hugeInputIsQuotedInPart() {
        String huge = "x".repeat(900_000);

        assertThat(refusal("POST /v1/bookingRules:set", "{'first_day':'" + huge + "'}"))
                .endsWith("x' is no date, such as 2026-12-25");
        assertThat(refusal("POST /v1/bookingRules:set", "{'" + huge + "':1}")).startsWith("there is no field x");
    }

    @Test
    void longRuleValueIsNotTruncatedInDetails() {
        String slots = OpenSpan.format(IntStream.range(0, 48)
                .mapToObj(number -> new OpenSpan(30 * number, 30 * number + 25))
                .toList());
        Problem problem = Problem.of(new Failure.Rejected(Refusal.NOT_A_SLOT.rejected("slots", slots)));

        assertThat(problem.details()).containsEntry("slots", slots);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "图", "📚"})
    void refusalOfHugeInputFitsIntoGrpcTrailers(String character) throws IOException {
        var request = new JsonObject();
        request.addProperty("first_day", character.repeat(100_000));
        try (var invoker = new ApiMethodInvoker(node)) {
            var setRules = Endpoint.all().stream()
                    .filter(each -> each.route().isEmpty() && each.name().endsWith("/SetBookingRules"))
                    .findFirst()
                    .orElseThrow();

            assertThat(invoker.call(setRules, staff, request).text())
                    .startsWith("INVALID_ARGUMENT")
                    .contains(character + "…" + character)
                    .endsWith("is no date, such as 2026-12-25");
        }
    }
}
