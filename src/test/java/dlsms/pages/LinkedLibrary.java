package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.Role;
import dlsms.feature.messages.RecordingSender;
import dlsms.feature.messages.delivery.MessageDispatcher;
import dlsms.feature.messages.delivery.MessageProducer;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageLinks;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.integration.auth.ActionLinks;
import dlsms.service.Call;
import dlsms.service.Gateway;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A branch that sends emails, and whose time zone is not that of the other branches. Each story gets its own area and
 * people, so that stories can share a node.
 */
final class LinkedLibrary implements AutoCloseable {

    static final String BRANCH = "Science Library";

    private static final ZoneId ZONE = ZoneId.of("Asia/Tokyo");
    private static final Duration WAIT_MAX = Duration.ofSeconds(20);

    private final StudentFixture fixture;
    private final WebNode node;
    private final RecordingSender mail = new RecordingSender();
    private final MessageProducer producer;
    private LocalDate today;
    private int areas;
    private int seats;
    private int people;

    LinkedLibrary(StudentFixture fixture) {
        this.fixture = fixture;
        this.node = fixture.node;
        fixture.staff("/v1/openingHours:set", "{\"branch\":\"%s\",\"time_zone\":\"%s\"}".formatted(BRANCH, ZONE));
        Gateway gateway = node.testNode.gateway;
        URI site = node.uri("/");
        var dispatcher = new MessageDispatcher(
                gateway,
                Map.of(MessageChannel.MAIL, mail),
                Optional.of(site),
                new MessageLinks(site, new ActionLinks(gateway::clusterSecret), gateway::translations),
                (channel, delivery) -> {});
        producer = new MessageProducer(gateway, node.testNode.personalNotices(), dispatcher);
        producer.createAndSend(); // only later events create messages
    }

    /** Moves the clocks to 9:00 on the next day. */
    void beginDay() {
        today = LocalDate.ofInstant(node.testNode.clock.now(), ZONE).plusDays(1);
        travelTo(9, 0);
    }

    LocalDate today() {
        return today;
    }

    /** Hours from 24 on are on later days. */
    Instant at(int hour) {
        return today.atStartOfDay(ZONE).plusHours(hour).toInstant();
    }

    /** Moves the clocks, and waits until the deadlines up to then have been applied. */
    void travelTo(int hour, int minute) {
        Instant time = at(hour).plusSeconds(60L * minute);
        producer.createAndSend();
        fixture.travelTo(time);
        await(
                "the deadlines",
                () -> node.testNode.gateway.read(
                        Call.bySystem("", WAIT_MAX),
                        state -> state.nextDeadline().filter(time::isAfter).isEmpty()));
    }

    JsonCalls staff() {
        return JsonCalls.staff(node);
    }

    /** Adds a student who gets all reminders by email. */
    Person student() {
        Person student = person(Role.STUDENT);
        student.calls().ok("PATCH /v1/users/me/messageSettings", "{'choices':[{'topic':'REMINDERS','mail':true}]}");
        return student;
    }

    Person person(Role role) {
        people += 1;
        String id = "P" + people;
        String change = "{'name':'Person %d','email':'p%d@uni.example','role':'%s'}".formatted(people, people, role);
        JsonCalls.account(node, id, change);
        return new Person(staff().get("/v1/users/student:" + id).get("id").getAsInt(), id, role);
    }

    /** Adds an area with two desks. */
    Area desks(String rules) {
        return new Area("A", "{'people':1}", rules);
    }

    /** Adds an area with two rooms for five. */
    Area rooms(String rules) {
        return new Area("R", "{'group_room':true,'people':5}", rules);
    }

    final class Area {

        final String name = "Hall " + ++areas;
        final int first;
        final int second;
        final String firstLabel;
        final String secondLabel;

        private Area(String prefix, String kind, String rules) {
            firstLabel = prefix + ++seats;
            secondLabel = prefix + ++seats;
            first = add(firstLabel, kind);
            second = add(secondLabel, kind);
            setRules(rules);
        }

        private int add(String label, String kind) {
            int id = staff().ok(
                            "POST /v1/branches/" + BRANCH + "/seats",
                            "{'area':'%s','label':'%s'}".formatted(name, label))
                    .get("id")
                    .getAsInt();
            staff().ok("PATCH /v1/seats/" + id, kind);
            return id;
        }

        void setRules(String rules) {
            String body = "{'branch':'%s','area':'%s',%s}".formatted(BRANCH, name, rules);
            fixture.staff("/v1/bookingRules:set", body.replace('\'', '"'));
        }
    }

    final class Person {

        final int id;
        final String studentId;
        final Role role;

        private Person(int id, String studentId, Role role) {
            this.id = id;
            this.studentId = studentId;
            this.role = role;
        }

        /** Has a new token each time, because the clock moves by days. */
        JsonCalls calls() {
            return new JsonCalls(node, node.token(id, role));
        }

        /** Returns the new reservation's path. */
        String reserve(int seat, int fromHour, int untilHour, String more) {
            return pathOf(calls().ok("POST /v1/reservations", request(seat, fromHour, untilHour, more)));
        }

        /** Has staff reserve, which the person is told by email. */
        String getReserved(int seat, int fromHour, int untilHour) {
            String request = request(seat, fromHour, untilHour, ",'user':'" + id + "'");
            return pathOf(staff().ok("POST /v1/reservations", request));
        }

        /** Joins the waitlist of an area, and returns the entry's path. */
        String await(Area area, int fromHour, int untilHour) {
            String entry = "{'branch':'%s','area':'%s','desired_time':'%s','desired_end_time':'%s'}"
                    .formatted(BRANCH, area.name, at(fromHour), at(untilHour));
            return "/v1/waitlist/" + calls().ok("POST /v1/waitlist", entry).get("id");
        }

        void enterDraw(int seat, int fromHour, int untilHour) {
            String entry = "{'start_time':'%s','end_time':'%s','preferences':[{'seat_id':%d}]}";
            calls().ok("POST /v1/drawEntries", entry.formatted(at(fromHour), at(untilHour), seat));
        }

        /** Returns the path of the reservation that results from a method such as {@code move}. */
        String does(String reservation, String method, String body) {
            return pathOf(calls().ok("POST " + reservation + ":" + method, body));
        }

        /** Waits for the person's first email of a kind. */
        MessageContent email(PersonalNotice.Kind kind) {
            return email(notice -> notice.kind() == kind);
        }

        MessageContent email(Predicate<PersonalNotice> isWanted) {
            Predicate<MessageContent> matches = each -> each.recipient().number() == id && isWanted.test(each.notice());
            LinkedLibrary.await("an email to " + studentId, () -> {
                producer.createAndSend();
                return sections().anyMatch(matches);
            });
            return sections().filter(matches).findFirst().orElseThrow();
        }
    }

    private Stream<MessageContent> sections() {
        return mail.letters.stream().flatMap(email -> email.parts().stream());
    }

    String request(int seat, int fromHour, int untilHour, String more) {
        return "{'seat_id':%d,'start_time':'%s','end_time':'%s'%s}".formatted(seat, at(fromHour), at(untilHour), more);
    }

    static String pathOf(JsonObject reservation) {
        return "/v1/reservations/" + reservation.get("id");
    }

    static URI link(MessageContent email, String label) {
        assertThat(email.links()).extracting(MessageContent.Link::label).contains(label);
        return email.links().stream()
                .filter(link -> link.label().equals(label))
                .findFirst()
                .orElseThrow()
                .url();
    }

    private static void await(String what, BooleanSupplier isDone) {
        long start = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .as("waiting for " + what)
                    .isLessThan(WAIT_MAX);
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }

    @Override
    public void close() {
        producer.close();
    }
}
