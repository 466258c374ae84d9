package dlsms.feature.imports.table;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.feature.imports.ImportExportClient;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DisplacedCounterTest {

    @Test
    void previewsCountEachDisplacedRequestOnce(@TempDir Path folder) throws IOException {
        try (WebNode node = WebNode.withSampleData(folder)) {
            JsonCalls staff = JsonCalls.staff(node);
            var tables = new ImportExportClient(staff);
            tables.take("seats", "branch,area,label\nOak,Hall,A1\nOak,Loft,B1");
            int loft = tables.rows("seats").size();
            LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(4);
            String period = "'start_time':'%sT10:00:00Z','end_time':'%<sT11:00:00Z'".formatted(day);
            staff.ok(
                    "POST /v1/bookingRules:set", "{'branch':'Oak','area':'Loft','daily_draw':true,'ahead_days_max':1}");
            staff.ok("POST /v1/drawEntries", "{'user':'1',%s,'preferences':[{'seat_id':%d}]}".formatted(period, loft));
            String closedSeat = "branch,area,label,closed_from,closed_until\nOak,Loft,B1,%s,%<s".formatted(day);
            assertThat(tables.take("seats", closedSeat, "validate_only")).contains("\"draw_entry_count\":1");

            staff.ok("POST /v1/reservations", "{'user':'2','seat_id':%d,%s}".formatted(loft - 1, period));
            staff.ok(
                    "POST /v1/waitlist",
                    "{'user':'3','seat_id':%d,'desired_time':'%sT10:00:00Z','desired_end_time':'%<sT11:00:00Z'}"
                            .formatted(loft - 1, day));

            String closures = "branch,area,day\nOak,,%s\nOak,Loft,%<s".formatted(day);
            assertThat(tables.take("openingHours", closures, "validate_only", "cancel_reservations"))
                    .contains("\"draw_entry_count\":1", "\"waitlist_entry_count\":1");
        }
    }
}
