package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that those who lose a seat to an imported closure are told why. */
class ImportedClosuresOverHttpTest {

    private WebNode node;
    private JsonCalls staff;
    private JsonCalls ana;
    private LocalDate day;

    @BeforeEach
    void reserveASeat(@TempDir Path folder) throws IOException {
        node = WebNode.empty(folder);
        staff = JsonCalls.staff(node);
        ana = JsonCalls.student(node, "A");
        day = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(3);
        imports("seats", "branch,area,label\nMain,Hall,H1\nMain,Hall,H2\nMain,Hall,H3\n", "");
        staff.ok("POST /v1/openingHours:set", "{'time_zone':'UTC'}");
        ana.ok(
                "POST /v1/reservations",
                "{'seat_id':1,'start_time':'%sT10:00:00Z','end_time':'%1$sT12:00:00Z'}".formatted(day));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void cancellationNamesTheReasonOfItsDay() {
        String table = "branch,day,opens,closes,reason\nMain,%s,closed,,Strike\nMain,%s,closed,,Holiday\n";

        imports("openingHours", table.formatted(day, day.plusDays(5)), ",'cancel_reservations':true");

        assertThat(notices()).containsExactly("CANCELLED: Strike");
    }

    @Test
    void moveNamesTheReasonOfItsSeat() {
        String table = """
                branch,area,label,closed_from,closed_until,closed_reason
                Main,Hall,H1,%s 08:00,%1$s 18:00,New lamp
                Main,Hall,H2,%1$s 08:00,%1$s 18:00,Painting
                """;

        imports("seats", table.formatted(day), "");

        assertThat(notices()).containsExactly("MOVED: New lamp");
    }

    private void imports(String kind, String table, String options) {
        String file = Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
        var report = staff.ok("POST /v1/" + kind + ":import", "{'file':'" + file + "'" + options + "}");
        assertThat(report.getAsJsonArray("problems")).isEmpty();
    }

    private List<String> notices() {
        return ana.get("/v1/users/me/notices").getAsJsonArray("notices").asList().stream()
                .map(each -> each.getAsJsonObject())
                .map(each -> each.get("kind").getAsString() + ": "
                        + each.get("reason").getAsString())
                .toList();
    }
}
