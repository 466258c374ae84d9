package dlsms.feature.imports.hours;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import org.junit.jupiter.api.Test;

class HoursExportTest extends SingleNodeTestBase {

    @Test
    void weekIsListedFromItsFirstDay() {
        JsonCalls staff = JsonCalls.staff(node);
        staff.ok("POST /v1/openingHours:set", "{'branch':'Main Library','time_zone':'UTC','closed_all_week':true}");
        staff.ok("POST /v1/bookingRules:set", "{'branch':'Main Library','week_start':7}");

        assertThat(node.send(node.byStaff("/v1/openingHours:export?format=CSV")).body())
                .containsSubsequence("SUNDAY", "MONDAY", "SATURDAY");
    }
}
