package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code PreviewReservations}, and what staff reserve after it. */
class SeriesPreviewTest extends SingleNodeTestBase {

    private static final String PREVIEW = "POST /v1/reservations:preview";
    private static final String CREATE = "POST /v1/reservations:batchCreate";

    private JsonCalls staff;
    private JsonCalls ann;
    private LocalDate tomorrow;
    private int room;

    @BeforeEach
    void setUp() {
        tomorrow =
                LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(2);
        node.testNode.clock.stopAt(tomorrow.minusDays(1).atStartOfDay().toInstant(ZoneOffset.UTC));
        staff = JsonCalls.staff(node);
        ann = JsonCalls.student(node, "ann");
        room = addSeat("'people':6,'features':['group_room']");
        staff.ok(
                "POST /v1/openingHours:set",
                "{'branch':'Lane','time_zone':'UTC','special_days':[{'date':'%s','reason':'Easter'}]}"
                        .formatted(tomorrow.plusDays(7)));
    }

    @Test
    void everyDateIsReportedAndTheAllowedOnesCanBeReserved() {
        setRules("'confirmations_min':1,'open_reservations_max':3");
        staff.ok(CREATE, "{'user':'2',%s}".formatted(items(room, 14)));
        String guests = ",'guests':['S2021001']}";

        List<JsonObject> dates = preview(ann, "{'weeks':6," + items(room, 0) + guests);
        assertThat(reasons(dates)).containsExactly("", "CLOSED", "SEAT_TAKEN", "", "", "TOO_MANY_OPEN");
        assertThat(dates.get(1).get("closure_reason").getAsString()).isEqualTo("Easter");
        assertThat(dates).allSatisfy(date -> assertThat(overridden(date)).isEmpty());
        assertThat(ann.get("/v1/users/me/reservations").getAsJsonArray("reservations"))
                .isEmpty();
        assertThat(reasons(preview(ann, "{" + items(room, 0) + "}"))).containsExactly("TOO_FEW_GUESTS");

        assertThat(ann.ok(CREATE, "{" + items(room, 0, 21, 28) + guests).getAsJsonArray("reservations"))
                .hasSize(3);
    }

    @Test
    void lastDatesOfALongSeriesCountTheFirst() {
        setRules("'open_reservations_max':18");

        List<String> reasons = reasons(preview(ann, "{'weeks':21," + items(addSeat("'label':'D1'"), 1) + "}"));

        assertThat(reasons.subList(0, 18)).containsOnly("");
        assertThat(reasons.subList(18, reasons.size())).hasSize(3).containsOnly("TOO_MANY_OPEN");
    }

    @Test
    void seatsOfARefusedDateUseNoneOfTheLimit() {
        int desk = addSeat("'label':'D1'");
        setRules("'open_reservations_max':2");
        staff.ok(CREATE, "{'user':'2',%s}".formatted(items(room, 0)));

        String both = "{'weeks':3,'interval_weeks':2,'reservations':[%s,%s]}".formatted(item(desk, 0), item(room, 0));
        assertThat(reasons(preview(ann, both))).containsExactly("SEAT_TAKEN", "", "TOO_MANY_OPEN");
    }

    @Test
    void staffSeeEveryRuleThatTheyOverrideAndTheirReasonReachesTheStudent() {
        setRules("'ahead_days_max':5,'open_reservations_max':2");
        String series = "{'user':'%d','weeks':3,'reason':'Thesis group',%s}".formatted(ann.id(), items(room, 0));

        List<JsonObject> dates = preview(staff, series);
        assertThat(reasons(dates)).containsOnly("");
        assertThat(dates)
                .extracting(SeriesPreviewTest::overridden)
                .containsExactly("", "CLOSED DAY_NOT_OPEN_YET", "TOO_MANY_OPEN DAY_NOT_OPEN_YET");

        assertThat(staff.ok(CREATE, series).getAsJsonArray("reservations")).hasSize(3);
        assertThat(ann.get("/v1/users/me/notices").toString()).contains("Thesis group");
    }

    @Test
    void requestIsCheckedLikeARealOne() {
        assertThat(ann.outcome(PREVIEW, "{'user':'2'," + items(room, 0) + "}")).isEqualTo("NOT_ALLOWED");
        assertThat(ann.outcome(PREVIEW, "{'weeks':101," + items(room, 0) + "}")).isEqualTo("BAD_VALUE");
        assertThat(ann.outcome(PREVIEW, "{'guests':['nobody']," + items(room, 0) + "}"))
                .isEqualTo("GUEST_UNKNOWN");
        assertThat(reasons(preview(ann, "{" + items(9_999, 0) + "}"))).containsExactly("SEAT_UNKNOWN");
    }

    private int addSeat(String fields) {
        return staff.ok("POST /v1/branches/Lane/seats", "{'area':'Hall'," + fields + "}")
                .get("id")
                .getAsInt();
    }

    private void setRules(String fields) {
        staff.ok("POST /v1/bookingRules:set", "{'branch':'Lane'," + fields + "}");
    }

    private String items(int seat, int... days) {
        return IntStream.of(days)
                .mapToObj(day -> item(seat, day))
                .collect(Collectors.joining(",", "'reservations':[", "]"));
    }

    private String item(int seat, int days) {
        LocalDate date = tomorrow.plusDays(days);
        return "{'seat_id':%d,'start_time':'%sT14:00:00Z','end_time':'%sT16:00:00Z'}".formatted(seat, date, date);
    }

    private static List<JsonObject> preview(JsonCalls caller, String body) {
        return caller.ok(PREVIEW, body).getAsJsonArray("dates").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    private static List<String> reasons(List<JsonObject> dates) {
        return dates.stream().map(date -> date.get("reason").getAsString()).toList();
    }

    private static String overridden(JsonObject date) {
        return date.getAsJsonArray("overridden_reasons").asList().stream()
                .map(JsonElement::getAsString)
                .collect(Collectors.joining(" "));
    }
}
