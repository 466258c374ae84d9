package dlsms.feature.loans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.core.lot.DrawOrder;
import dlsms.core.lot.Ticket;
import dlsms.core.model.Outcome;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.engine.hash.Sha256;
import dlsms.http.WebNode;
import dlsms.service.Call;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A fixture that allocates the lockers of "Main Library" by a draw, over HTTP. Request bodies may use single quotes
 * instead of double quotes. It creates two staff accounts, because two people must enter the public number.
 */
public final class AllocationFixture {

    public static final String BRANCH = "Main Library";
    public static final String AT_BRANCH = "/v1/branches/Main%20Library";

    /** A public number in drand's format. */
    public static final String NUMBER = "5eed".repeat(16);

    private final WebNode node;
    private final List<Integer> staff;

    /** Creates the staff accounts "desk1" and "desk2". */
    public AllocationFixture(WebNode node) {
        this.node = node;
        this.staff = List.of(account("desk1", "Dana Desk", Role.STAFF), account("desk2", "Eli Desk", Role.STAFF));
    }

    /** Creates an account without a password, and returns its number. */
    public int account(String id, String name, Role role) {
        var register = new LibraryCommand.Register(id, name, "", role);
        return node.testNode
                .gateway
                .propose(Call.bySystem("", Duration.ofSeconds(20)), register, Outcome.Registered.class)
                .user()
                .number();
    }

    /** Returns the account of the first or the second member of staff. */
    public int desk(int which) {
        return staff.get(which - 1);
    }

    /** Posts a request as the first or second member of staff, and returns the response, even if it is a refusal. */
    public JsonObject byDesk(int which, String path, String body) {
        return WebNode.json(node.send(WebNode.post(asDesk(which, path), body.replace('\'', '"'))));
    }

    public HttpRequest.Builder asDesk(int which, String path) {
        return node.request(path).header("Authorization", "Bearer " + node.token(desk(which), Role.STAFF));
    }

    /** Posts a request as staff, and fails the test if it is refused. */
    public JsonObject staff(String path, String body) {
        JsonObject answer = byDesk(1, path, body);
        assertThat(answer.has("reason")).as("%s", answer).isFalse();
        return answer;
    }

    public JsonObject staffReads(String path) {
        return WebNode.json(node.send(asDesk(1, path)));
    }

    public JsonObject by(int student, String path, String body) {
        return WebNode.json(node.send(WebNode.post(node.by(student, path), body.replace('\'', '"'))));
    }

    public JsonObject anybodyReads(String path) {
        return WebNode.json(node.send(node.request(path)));
    }

    /** Adds lockers, and returns the numbers of all of the branch's places. */
    public List<Integer> lockers(String labels) {
        staff(AT_BRANCH + "/loanPlaces", "{'kind':'LOCKER','area':'Basement','labels':'%s'}".formatted(labels));
        return objects(staffReads(AT_BRANCH + "/loanPlaces"), "places").stream()
                .map(place -> place.get("id").getAsInt())
                .toList();
    }

    /**
     * Returns the request body for an announcement. Applications are open for a day. The public number is published on
     * day 2, its substitute on day 4. Loans last from day 30 to day 150.
     */
    public String announcement(List<Integer> places, String moreTerms) {
        Instant now = node.testNode.clock.now();
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        return """
                {'place_ids':%s,'terms':{'title':'Lockers for the summer','branch':'%s',
                 'first_day':'%s','last_day':'%s',
                 'apply_until_time':'%s','unconfirmed_accounts':true,'extension_days':30,
                 'number':{'name':'Round 1000','url':'https://beacon.example.org/1000','time':'%s'},
                 'substitute':{'name':'Lotto','url':'https://lotto.example.org/','count':6,'time':'%s'}
                 %s}}""".formatted(
                        places,
                        BRANCH,
                        today.plusDays(30),
                        today.plusDays(150),
                        now.plus(Duration.ofDays(1)),
                        now.plus(Duration.ofDays(2)),
                        now.plus(Duration.ofDays(4)),
                        moreTerms);
    }

    /** Announces an allocation, and returns its path. */
    public String announce(List<Integer> places) {
        return "/v1/allocations/"
                + staff("/v1/allocations", announcement(places, "")).get("id").getAsInt();
    }

    public JsonObject apply(int student, String allocation, List<Integer> wishes) {
        return by(student, allocation + ":apply", "{'wishes':%s}".formatted(wishes));
    }

    /** Advances the node's clock, pausing at each application deadline, and waits until all due work is done. */
    public void later(Duration by) {
        Instant end = node.testNode.clock.now().plus(by);
        objects(anybodyReads("/v1/allocations"), "allocations").stream()
                .map(each -> Instant.parse(
                        each.getAsJsonObject("terms").get("apply_until_time").getAsString()))
                .filter(end::isAfter)
                .sorted()
                .forEach(this::until);
        until(end);
    }

    private void until(Instant moment) {
        Duration by = Collections.max(List.of(Duration.ZERO, Duration.between(node.testNode.clock.now(), moment)));
        node.testNode.clock.advance(by);
        await("nothing is due")
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> node.testNode.gateway.machine().nextTickAt().stream()
                        .allMatch(node.testNode.clock.now()::isBefore));
    }

    /** Advances the clock by two days, when the public number is due, and has both members of staff enter it. */
    public void draw(String allocation, String number) {
        later(Duration.ofDays(2));
        byDesk(1, allocation + ":enterNumber", "{'number':'%s'}".formatted(number));
        assertThat(byDesk(2, allocation + ":enterNumber", "{'number':'%s'}".formatted(number))
                        .toString())
                .contains("\"drawn\":true");
        later(Duration.ZERO);
    }

    /** Searches for a number that puts these students, each of weight 1, into this order. */
    public String numberFor(int... students) {
        List<Ticket> wanted = IntStream.of(students)
                .mapToObj(
                        student -> new Ticket(application(student).get("ticket").getAsString(), 1, List.of(), true))
                .toList();
        return IntStream.iterate(0, attempt -> attempt + 1)
                .mapToObj(attempt -> Sha256.hex("attempt " + attempt))
                .filter(number -> DrawOrder.of(number, wanted, ticket -> ticket).equals(wanted))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a student's newest application. */
    public JsonObject application(int student) {
        return objects(WebNode.json(node.send(node.by(student, "/v1/users/me/applications"))), "applications")
                .getFirst();
    }

    /** Returns a student's newest loan. */
    public JsonObject loan(int student) {
        return objects(WebNode.json(node.send(node.by(student, "/v1/users/me/loans"))), "loans")
                .getFirst();
    }

    public static List<JsonObject> objects(JsonObject answer, String field) {
        assertThat(answer.has(field)).as("%s", answer).isTrue();
        return answer.getAsJsonArray(field).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }
}
