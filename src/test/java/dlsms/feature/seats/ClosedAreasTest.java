package dlsms.feature.seats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the public counts tell a closed area from a full one. */
class ClosedAreasTest extends SingleNodeTestBase {

    @Test
    void areaIsClosedOnceAllItsSeatsAre() {
        JsonCalls staff = JsonCalls.staff(node);
        staff.ok("PATCH /v1/seats/36", "{'closed':true}");
        assertThat(closedAreas(staff)).isEmpty();

        staff.ok("PATCH /v1/seats/37", "{'closed':true}");
        assertThat(closedAreas(staff)).containsExactly("Quiet Zone");
    }

    private List<String> closedAreas(JsonCalls calls) {
        node.testNode.clock.advance(SharedRead.CACHE_TTL);
        return calls.get("/v1/free").getAsJsonArray("branches").asList().stream()
                .flatMap(branch -> branch.getAsJsonObject().getAsJsonArray("areas").asList().stream())
                .map(JsonElement::getAsJsonObject)
                .filter(area -> !area.get("open").getAsBoolean())
                .map(area -> area.get("id").getAsString())
                .toList();
    }
}
