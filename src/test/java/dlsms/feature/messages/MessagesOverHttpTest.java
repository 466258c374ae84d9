package dlsms.feature.messages;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.PushSubscription;
import dlsms.core.model.value.UserId;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.integration.auth.ActionLink.Action;
import dlsms.integration.auth.ActionLinks;
import dlsms.service.Call;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests message preferences, email address confirmation and the action links in emails. */
class MessagesOverHttpTest extends SingleNodeTestBase {

    private static final String EMAIL = "bob@uni.example";
    private static final String SET_DEFAULTS = "POST /v1/messageDefaults:set";

    private JsonObject settings(String change) {
        return json(node.send(node.by(BOB, "/v1/users/me/messageSettings")
                .header("Content-Type", "application/json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(change))));
    }

    private static String reason(JsonObject refused) {
        return refused.get("reason").getAsString();
    }

    private static String choice(JsonObject settings, String topic) {
        for (JsonElement choice : settings.getAsJsonArray("choices")) {
            if (choice.getAsJsonObject().get("topic").getAsString().equals(topic)) {
                return choice.toString();
            }
        }
        return "";
    }

    @Test
    void usersChooseChannelsForEachTopic() {
        JsonObject first = json(node.send(node.by(BOB, "/v1/users/me/messageSettings")));
        assertThat(first.getAsJsonArray("choices")).hasSize(5);
        assertThat(choice(first, "OFFERS")).contains("\"mail\":true", "\"phone\":true");
        settings("{\"choices\":[{\"topic\":\"OFFERS\",\"mail\":true},{\"topic\":\"REMINDERS\"}]}");
        JsonObject next = settings("{\"language\":\"de\",\"choices\":[{\"topic\":\"REMINDERS\",\"mail\":true}]}");
        assertThat(next.get("language").getAsString()).isEqualTo("de");
        assertThat(choice(next, "OFFERS"))
                .as("an earlier choice")
                .contains("\"mail\":true")
                .doesNotContain("phone\":true");
        assertThat(choice(next, "REMINDERS")).contains("\"mail\":true").doesNotContain("phone\":true");

        assertThat(reason(settings("{\"language\":\"German!\"}"))).isEqualTo("BAD_TEXT");
        assertThat(reason(settings("{\"choices\":[{\"mail\":true}]}"))).isEqualTo("BAD_VALUE");
        assertThat(reason(settings("{\"choices\":[{\"topic\":\"OFFERS\"},{\"topic\":\"OFFERS\"}]}")))
                .isEqualTo("BAD_VALUE");
        assertThat(reason(json(node.send(node.by(ALICE, "/v1/users/" + BOB + "/messageSettings")))))
                .isEqualTo("NOT_ALLOWED");
    }

    @Test
    void libraryDefaultsApplyToTheTopicsThatAUserHasNotChosen() {
        JsonCalls staff = JsonCalls.staff(node);
        JsonObject builtIn = staff.get("/v1/messageDefaults");
        builtIn.remove("revision");
        assertThat(builtIn.get("choices")).isEqualTo(settings("{}").get("choices"));
        settings("{\"choices\":[{\"topic\":\"RESERVATIONS\"}]}");

        JsonObject saved = staff.ok(
                SET_DEFAULTS,
                "{'choices':[{'topic':'RESERVATIONS','mail':true},{'topic':'REMINDERS','mail':true}],"
                        + "'early_reminder_hours':168}");

        JsonObject read = staff.get("/v1/messageDefaults");
        read.remove("revision");
        assertThat(read).isEqualTo(saved);
        assertThat(saved.get("early_reminder_hours").getAsInt()).isEqualTo(168);
        assertThat(choice(saved, "OFFERS")).isEqualTo(choice(builtIn, "OFFERS"));
        JsonObject own = settings("{\"language\":\"de\"}");
        assertThat(choice(own, "RESERVATIONS")).doesNotContain("true");
        assertThat(choice(own, "REMINDERS")).contains("\"mail\":true").doesNotContain("phone\":true");

        String seen = "{'expected_revision':" + staff.get("/v1/messageDefaults").get("revision") + "}";
        assertThat(staff.ok(SET_DEFAULTS, seen)).isEqualTo(builtIn);
        assertThat(choice(settings("{}"), "REMINDERS")).isEqualTo(choice(builtIn, "REMINDERS"));
    }

    @Test
    void badDefaultsAreRefused() {
        JsonCalls staff = JsonCalls.staff(node);
        assertThat(List.of(
                        "{'early_reminder_hours':169}",
                        "{'early_reminder_hours':-1}",
                        "{'choices':[{'mail':true}]}",
                        "{'choices':[{'topic':'OFFERS'},{'topic':'OFFERS'}]}",
                        "{'choices':[{'topic':'RESERVATIONS','phone':true}]}"))
                .allSatisfy(
                        body -> assertThat(staff.outcome(SET_DEFAULTS, body)).isEqualTo("BAD_VALUE"));
        assertThat(JsonCalls.student(node, "eve").send(SET_DEFAULTS, "{}").statusCode())
                .isEqualTo(403);
    }

    private JsonObject subscribe(String endpoint) {
        return own("/pushSubscriptions", "{'endpoint':'" + endpoint + "','p256dh':'key','auth':'secret'}");
    }

    private JsonObject own(String method, String body) {
        return json(node.send(post(node.by(BOB, "/v1/users/me" + method), body.replace('\'', '"'))));
    }

    private List<PushSubscription> browsers() {
        var call = Call.bySystem("", Duration.ofSeconds(20));
        var read = node.testNode.gateway.read(
                call, state -> state.user(new UserId(BOB)).orElseThrow());
        return read.details().subscriptions();
    }

    @Test
    void pushSubscriptionsAreAddedLimitedAndRemoved() {
        String phone = RecordingNotificationSender.PUSH_SERVICE + "phone";
        assertThat(settings("{}").get("push_key").getAsString()).isEqualTo(node.testNode.notifications.publicKey());
        assertThat(reason(subscribe("https://elsewhere.example/1"))).isEqualTo("BAD_VALUE");
        assertThat(reason(subscribe(RecordingNotificationSender.PUSH_SERVICE + "x".repeat(1_000))))
                .isEqualTo("BAD_TEXT");
        for (int browser = 0; browser < AccountDetails.SUBSCRIPTIONS_MAX; browser++) {
            assertThat(subscribe(RecordingNotificationSender.PUSH_SERVICE + browser))
                    .isEqualTo(new JsonObject());
        }
        subscribe(phone);
        List<PushSubscription> known = browsers();
        assertThat(known)
                .hasSize(AccountDetails.SUBSCRIPTIONS_MAX)
                .noneMatch(each -> each.endpoint().equals(RecordingNotificationSender.PUSH_SERVICE + 0));
        subscribe(phone);
        assertThat(browsers()).as("the same browser again").isEqualTo(known);

        own(":sendTestNotification", "{}");
        assertThat(node.testNode.notifications.endpoints)
                .hasSize(AccountDetails.SUBSCRIPTIONS_MAX)
                .endsWith(phone);
        own("/pushSubscriptions:remove", "{'endpoint':'" + phone + "'}");
        assertThat(browsers()).hasSize(AccountDetails.SUBSCRIPTIONS_MAX - 1);
        own(":signOut", "{}");
        assertThat(browsers()).as("signed out everywhere").isEmpty();
    }

    private JsonObject confirm(int user, String code) {
        String body = "{\"email\":\"" + EMAIL + "\",\"code\":\"" + code + "\"}";
        return json(node.send(post(node.by(user, "/v1/users/me:confirmEmail"), body)));
    }

    @Test
    void emailAddressIsSavedOnlyAfterItsCodeIsConfirmed() {
        String wanted = "{\"email\":\" " + EMAIL + "\"}";
        assertThat(node.send(post(node.by(BOB, "/v1/users/me:sendEmailCode"), wanted))
                        .statusCode())
                .isEqualTo(200);
        String code = node.testNode.emailCodes.get(EMAIL);
        assertThat(json(node.send(node.by(BOB, "/v1/users/me/messageSettings")))
                        .get("email")
                        .getAsString())
                .as("before the code was typed")
                .isEmpty();
        assertThat(reason(confirm(ALICE, code))).isEqualTo("EMAIL_CODE_WRONG");
        assertThat(reason(confirm(BOB, code.equals("000000") ? "000001" : "000000")))
                .isEqualTo("EMAIL_CODE_WRONG");
        assertThat(confirm(BOB, code).get("email").getAsString()).isEqualTo(EMAIL);
        assertThat(json(node.send(post(node.by(BOB, "/v1/users/me:confirmEmail"), "{}")))
                        .get("email")
                        .getAsString())
                .as("after it was removed")
                .isEmpty();
    }

    @Test
    void emailCodeRequestsAndGuessesAreRateLimited() {
        for (int i = 0; i < 5; i++) {
            node.send(post(node.by(BOB, "/v1/users/me:sendEmailCode"), "{\"email\":\"a" + i + "@uni.example\"}"));
        }
        JsonObject refused =
                json(node.send(post(node.by(BOB, "/v1/users/me:sendEmailCode"), "{\"email\":\"a9@uni.example\"}")));
        assertThat(refused.getAsJsonObject("details").get("limit").getAsString())
                .isEqualTo("emailCodesMax");
        assertThat(node.testNode.emailCodes).doesNotContainKey("a9@uni.example");
        for (int i = 0; i < 10; i++) {
            assertThat(reason(confirm(BOB, "x"))).isEqualTo("EMAIL_CODE_WRONG");
        }
        assertThat(reason(confirm(BOB, "x"))).isEqualTo("BUSY");
    }

    private String link(Action action, int target, Instant moment) {
        return "/v1/actionLinks/"
                + node.actionLink(BOB, action, target, moment).substring(ActionLinks.PATH_PREFIX.length());
    }

    private JsonObject preview(String link) {
        return json(node.send(node.request(link)));
    }

    private JsonObject use(String link) {
        return json(node.send(post(node.request(link + ":use"), "{}")));
    }

    private static String state(JsonObject link) {
        return link.get("state").getAsString();
    }

    private JsonObject reserve(int user, Instant from, Instant until) {
        String slot = "{\"seat_id\":3,\"start_time\":\"" + from + "\",\"end_time\":\"" + until + "\"}";
        return json(node.send(post(node.by(user, "/v1/reservations"), slot)));
    }

    private int reservationsOfBob() {
        JsonObject all = json(node.send(node.by(BOB, "/v1/users/me/reservations")));
        return all.has("reservations") ? all.getAsJsonArray("reservations").size() : 0;
    }

    @Test
    void linkAcceptsAnOfferWithoutSignIn() {
        Instant from = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
        Instant until = from.plus(Duration.ofHours(2));
        int taken = reserve(ALICE, from, until).get("id").getAsInt();
        String wish = "{\"seat_id\":3,\"desired_time\":\"" + from + "\",\"desired_end_time\":\"" + until + "\"}";
        JsonObject entry = json(node.send(post(node.by(BOB, "/v1/waitlist"), wish)));
        Instant since = Instant.parse(entry.get("create_time").getAsString());
        String take = link(Action.TAKE_SEAT, 3, since);
        assertThat(reason(preview(take))).isEqualTo("SEAT_TAKEN");
        assertThat(state(use(take))).isEqualTo("REFUSED");

        node.send(post(node.by(ALICE, "/v1/reservations/" + taken + ":cancel"), "{}"));
        JsonObject offered = preview(take);
        assertThat(state(offered)).isEqualTo("POSSIBLE");
        assertThat(offered.get("start_time").getAsString()).isEqualTo(from.toString());
        assertThat(offered.get("branch").getAsString()).isEqualTo("Main Library");
        assertThat(reservationsOfBob()).as("after looking").isZero();

        assertThat(state(use(take))).isEqualTo("DONE");
        assertThat(state(use(take))).isEqualTo("DONE");
        assertThat(state(preview(take))).isEqualTo("DONE");
        assertThat(reservationsOfBob()).isEqualTo(1);

        node.send(post(node.by(BOB, "/v1/reservations/" + (taken + 1) + ":cancel"), "{}"));
        JsonObject usedUp = use(take);
        assertThat(state(usedUp)).isEqualTo("REFUSED");
        assertThat(usedUp.getAsJsonObject("stay").get("status").getAsString()).isEqualTo("CANCELLED");
    }

    @Test
    void dryRunReservationLinkAndCalendarHaveTheSameNextStep() {
        node.send(post(node.byStaff("/v1/bookingRules:set"), "{\"no_shows_max\":3,\"check_in_late_minutes\":20}"));
        Instant from = node.testNode.clock.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(48 + 10));
        Instant until = from.plus(Duration.ofHours(2));
        String dryRun = "{\"seat_id\":3,\"start_time\":\"%s\",\"end_time\":\"%s\",\"validate_only\":true}";

        JsonObject step = json(node.send(post(node.by(BOB, "/v1/reservations"), dryRun.formatted(from, until))))
                .getAsJsonObject("next_step");
        JsonObject made = reserve(BOB, from, until);

        assertThat(step.get("kind").getAsString()).isEqualTo("CHECK_IN");
        assertThat(step.get("by_time").getAsString())
                .isEqualTo(from.plus(Duration.ofMinutes(20)).toString());
        assertThat(step.get("otherwise").getAsString()).isEqualTo("RELEASED_AND_NO_SHOW");
        assertThat(made.get("next_step")).isEqualTo(step);
        assertThat(preview(link(Action.GIVE_BACK, made.get("id").getAsInt(), until))
                        .get("next_step"))
                .isEqualTo(step);
        String calendar = json(node.send(node.by(BOB, "/v1/users/me/calendarAddress")))
                .get("path")
                .getAsString();
        assertThat(node.send(node.request(calendar)).body().replace("\r\n ", ""))
                .containsPattern("DESCRIPTION:Check in by .*10:20.* counts as a no-show");
    }

    @Test
    void entryAndLinkNameThePeriodOfAReservationThatAnOfferMoves() {
        node.send(post(node.byStaff("/v1/bookingRules:set"), "{\"hold_minutes\":10,\"seats_at_a_time_max\":1}"));
        Instant from = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
        Instant until = from.plus(Duration.ofHours(3));
        reserve(BOB, from, until);
        String wanted = "{\"seat_id\":4,\"desired_time\":\"%s\",\"desired_end_time\":\"%s\"}"
                .formatted(from, from.plus(Duration.ofHours(1)));

        JsonObject entry = json(node.send(post(node.by(BOB, "/v1/waitlist"), wanted)));
        String take =
                link(Action.TAKE_SEAT, 4, Instant.parse(entry.get("create_time").getAsString()));

        assertThat(entry.get("offered_start_time").getAsString()).isEqualTo(from.toString());
        assertThat(entry.get("offered_end_time").getAsString()).isEqualTo(until.toString());
        assertThat(preview(take).get("end_time").getAsString()).isEqualTo(until.toString());
    }

    @Test
    void linkActsOnTheCurrentReservationOfItsStay() {
        Instant from = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
        Instant until = from.plus(Duration.ofHours(2));
        int first = reserve(BOB, from, until).get("id").getAsInt();
        String cancel = link(Action.GIVE_BACK, first, until);
        JsonObject moved =
                json(node.send(post(node.by(BOB, "/v1/reservations/" + first + ":move"), "{\"seat_id\":4}")));

        assertThat(state(preview(cancel))).isEqualTo("POSSIBLE");
        assertThat(state(use(cancel))).isEqualTo("DONE");
        assertThat(node.send(node.by(BOB, "/v1/reservations/" + moved.get("id")))
                        .body())
                .contains("CANCELLED");
    }

    @Test
    void linkRemovesTheUserFromTheWaitlist() {
        JsonObject entry = json(node.send(post(node.by(BOB, "/v1/waitlist"), "{\"branch\":\"Main Library\"}")));
        String leave = link(
                Action.LEAVE_WAITLIST, 0, Instant.parse(entry.get("create_time").getAsString()));
        assertThat(state(preview(leave))).isEqualTo("POSSIBLE");
        assertThat(state(use(leave))).isEqualTo("DONE");
        assertThat(state(preview(leave))).isEqualTo("DONE");
        assertThat(node.send(node.by(BOB, "/v1/users/me/waitlist")).body()).doesNotContain("create_time");
    }

    @Test
    void linksCheckInExtendAndReleaseAReservation() {
        Instant from = node.testNode.clock.now().truncatedTo(ChronoUnit.SECONDS);
        Instant until = from.plus(Duration.ofHours(1));
        int id = reserve(BOB, from, until).get("id").getAsInt();
        String checkIn = link(Action.CHECK_IN, id, until);
        assertThat(state(preview(checkIn))).isEqualTo("POSSIBLE");
        assertThat(state(use(checkIn))).isEqualTo("DONE");

        String longer = link(Action.STAY_LONGER, id, until);
        String later = until.plus(Duration.ofMinutes(30)).toString();
        assertThat(preview(longer).get("end_time").getAsString()).isEqualTo(later);
        assertThat(use(longer).get("end_time").getAsString()).isEqualTo(later);
        assertThat(use(longer).get("end_time").getAsString())
                .as("pressed twice")
                .isEqualTo(later);

        String back = link(Action.GIVE_BACK, id, until);
        assertThat(state(use(back))).isEqualTo("DONE");
        assertThat(state(use(back))).isEqualTo("DONE");
        assertThat(reason(preview(checkIn))).isEqualTo("CANNOT_CHECK_IN");
        assertThat(reason(preview(longer))).isEqualTo("CANNOT_EXTEND");
    }

    @Test
    void linkReportsThatItsReservationIsCancelled() {
        Instant from = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
        int id = reserve(BOB, from, from.plusSeconds(3_600)).get("id").getAsInt();
        String back = link(Action.GIVE_BACK, id, from.plusSeconds(3_600));
        assertThat(state(use(back))).isEqualTo("DONE");
        JsonObject late = preview(link(Action.CHECK_IN, id, from.plusSeconds(3_600)));
        assertThat(late.getAsJsonObject("details").get("status").getAsString()).isEqualTo("CANCELLED");
        assertThat(state(preview(back))).isEqualTo("DONE");
    }

    @Test
    void linkDoesNotClaimToHaveCancelledAReservationThatAnImportReplaced() {
        Instant from = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
        int id = importForBob(from, from.plusSeconds(3_600));
        String back = link(Action.GIVE_BACK, id, from.plusSeconds(3_600));
        assertThat(importForBob(from, from.plusSeconds(7_200))).isNotEqualTo(id);

        JsonObject answer = use(back);

        assertThat(state(answer)).isEqualTo("REFUSED");
        assertThat(reason(answer)).isEqualTo("LINK_OVER");
    }

    /** Imports the same booking of another system each time, and returns its id here. */
    private int importForBob(Instant from, Instant until) {
        String file = "student_id,number,start,end,source_id\nS2021002,3,%s,%s,old-1\n".formatted(from, until);
        JsonCalls staff = JsonCalls.staff(node);
        staff.ok(
                "POST /v1/reservations:import",
                "{'file':'%s'}".formatted(Base64.getEncoder().encodeToString(file.getBytes(StandardCharsets.UTF_8))));
        return staff.get("/v1/users/" + BOB + "/reservations")
                .getAsJsonArray("reservations")
                .get(0)
                .getAsJsonObject()
                .get("id")
                .getAsInt();
    }

    @Test
    void tamperedLinkIsRefused() {
        Instant from = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
        int id = reserve(BOB, from, from.plusSeconds(3_600)).get("id").getAsInt();
        String other = link(Action.GIVE_BACK, id + 1, from).replace("-" + (id + 1) + "-", "-" + id + "-");
        assertThat(reason(preview(other))).isEqualTo("LINK_OVER");
        assertThat(reason(use(other))).isEqualTo("LINK_OVER");
        assertThat(reservationsOfBob()).isEqualTo(1);
    }
}
