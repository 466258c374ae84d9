package dlsms.process;

import static dlsms.process.OperatorCalls.hourIn;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.util.List;

/**
 * Records that must outlast an upgrade: a seat with two closures, booking rules, an entry for a daily draw, a staff
 * role and a text of the library's own. Needs the sample data. Request bodies use single quotes.
 */
final class SeatSettingsData {

    private static final String PLACE = "'branch':'Main Library','area':'Drawn'";
    private static final String ENTRANT = "student:S2021008";
    private static final String ASSISTANT = "student:S2021009";

    private final OperatorCalls operator;
    private final int seat;

    private SeatSettingsData(RealCluster cluster) {
        this.operator = OperatorCalls.ofLeader(cluster);
        this.seat = JsonParser.parseString(operator.call("POST /v1/branches/Main%20Library/seats", "{'area':'Drawn'}"))
                .getAsJsonObject()
                .get("id")
                .getAsInt();
    }

    static SeatSettingsData addTo(RealCluster cluster) {
        var data = new SeatSettingsData(cluster);
        data.add();
        data.assertKept();
        return data;
    }

    private void add() {
        for (int days : List.of(10, 20)) {
            operator.call(
                    "PATCH /v1/seats/" + seat, "{'closing':{%s,'reason':'Closure %d'}}".formatted(hourIn(days), days));
        }
        operator.call(
                "POST /v1/bookingRules:set",
                "{%s,'daily_draw':true,'ahead_days_max':1,'room_question':'Which course?'}".formatted(PLACE));
        operator.call(
                "POST /v1/drawEntries",
                "{'user':'%s',%s,'preferences':[{'seat_id':%d}]}".formatted(ENTRANT, hourIn(4), seat));
        operator.call("PATCH /v1/users/" + ASSISTANT, "{'staff_of':{'all_branches':true,'role':'DESK'}}");
        operator.call("PATCH /v1/texts/en", "{'texts':{'widget:closed':'shut today'}}");
    }

    void assertKept() {
        assertThat(operator.call("GET /v1/seats/" + seat, "")).contains("Closure 10", "Closure 20");
        assertThat(operator.call("GET /v1/bookingRules", "")).contains("'daily_draw':true", "Which course?");
        assertThat(operator.call("GET /v1/users/" + ENTRANT + "/drawEntries", ""))
                .contains("'seat_id':" + seat);
        assertThat(operator.call("GET /v1/users/" + ASSISTANT, "")).contains("'DESK'");
        assertThat(operator.call("GET /v1/texts/en", "")).contains("shut today");
    }
}
