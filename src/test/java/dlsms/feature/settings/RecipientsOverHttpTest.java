package dlsms.feature.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.model.value.MessageChannel;
import dlsms.feature.imports.ImportExportClient;
import dlsms.feature.messages.RecordingNotificationSender;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.service.Recipients;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a preview says how the affected people would be told. The node sends emails and push notifications. */
class RecipientsOverHttpTest extends SingleNodeTestBase {

    private JsonCalls staff;
    private LocalDate day;
    private int room;

    @BeforeEach
    void addRoom() {
        staff = JsonCalls.staff(node);
        day = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(2);
        room = staff.ok("POST /v1/branches/Lane/seats", "{'area':'A','label':'R1'}")
                .get("id")
                .getAsInt();
        staff.ok("PATCH /v1/seats/" + room, "{'group_room':true,'people':4}");
    }

    @Test
    void eachPersonCountsOnceUnderTheBestChannelThatReachesThem() {
        JsonCalls ada = withEmail("ada");
        subscribe(ada);
        reserve(ada, 10, "");
        reserve(ada, 11, "");
        reserve(subscribe(JsonCalls.student(node, "ben")), 12, "");
        reserve(JsonCalls.student(node, "cem"), 13, "");
        reserve(turnOff(withEmail("dana"), "CHANGES"), 14, "");

        assertThat(countsOf(previewClosure())).containsExactly(1, 1, 2);
    }

    @Test
    void guestsAndWaitingUsersCountWithTheirOwnTopics() {
        withEmail("guest");
        reserve(JsonCalls.student(node, "host"), 10, "'guest'");
        joinWaitlist(turnOff(withEmail("ada"), "CHANGES"));
        joinWaitlist(turnOff(withEmail("ben"), "OFFERS"));

        assertThat(countsOf(previewClosure())).containsExactly(2, 0, 2);
    }

    @Test
    void importCountsThePeopleThatItDisplaces() {
        reserve(withEmail("ada"), 10, "");
        joinWaitlist(JsonCalls.student(node, "ben"));
        var tables = new ImportExportClient(staff);

        assertThat(tables.take("openingHours", "branch,day\nLane," + day, "validate_only", "cancel_reservations"))
                .contains("\"mail_count\":1", "\"page_only_count\":1");
    }

    @Test
    void channelsThatTheNodeLacksReachNobody() {
        var recipients = new Recipients(1, 2, 4, 8);

        assertThat(List.of(Set.of(MessageChannel.MAIL), Set.of(MessageChannel.PHONE), Set.<MessageChannel>of()))
                .map(channels -> RecipientProtos.toProto(recipients, channels))
                .map(each -> List.of(each.getMailCount(), each.getPushOnlyCount(), each.getPageOnlyCount()))
                .containsExactly(List.of(3, 0, 12), List.of(0, 5, 10), List.of(0, 0, 15));
    }

    private JsonCalls withEmail(String id) {
        return JsonCalls.account(node, id, "{'email':'" + id + "@uni.example'}");
    }

    private static JsonCalls subscribe(JsonCalls student) {
        String endpoint = RecordingNotificationSender.PUSH_SERVICE + student.id();
        student.ok(
                "POST /v1/users/me/pushSubscriptions",
                "{'endpoint':'" + endpoint + "','p256dh':'key','auth':'secret'}");
        return student;
    }

    private static JsonCalls turnOff(JsonCalls student, String topic) {
        student.ok("PATCH /v1/users/me/messageSettings", "{'choices':[{'topic':'" + topic + "'}]}");
        return student;
    }

    private void reserve(JsonCalls student, int hour, String guests) {
        student.ok(
                "POST /v1/reservations",
                "{'seat_id':%d,'guests':[%s],'start_time':'%sT%d:00:00Z','end_time':'%sT%d:00:00Z'}"
                        .formatted(room, guests, day, hour, day, hour + 1));
    }

    private void joinWaitlist(JsonCalls student) {
        student.ok(
                "POST /v1/waitlist",
                "{'seat_id':%d,'desired_time':'%sT10:00:00Z','desired_end_time':'%<sT11:00:00Z'}".formatted(room, day));
    }

    private JsonObject previewClosure() {
        return staff.ok("POST /v1/openingHours:previewSpecialDays", "{'special_days':[{'date':'" + day + "'}]}");
    }

    private static List<Integer> countsOf(JsonObject preview) {
        JsonObject recipients = preview.getAsJsonObject("recipients");
        return List.of(
                recipients.get("mail_count").getAsInt(),
                recipients.get("push_only_count").getAsInt(),
                recipients.get("page_only_count").getAsInt());
    }
}
