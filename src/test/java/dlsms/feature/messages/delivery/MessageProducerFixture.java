package dlsms.feature.messages.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.RecordingSender;
import dlsms.feature.messages.text.LinkFactory;
import dlsms.service.Call;
import dlsms.service.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * A base class with a real node whose courier sends emails to a {@link RecordingSender}. Ann and Ben have email
 * addresses.
 */
public abstract class MessageProducerFixture {

    public static final UserId ANN = new UserId(4);
    public static final UserId BEN = new UserId(5);
    static final SeatId SEAT = new SeatId(7);

    @TempDir
    Path folder;

    public TestNode node;
    MessageProducer courier;
    private Instant firstHour;
    public final RecordingSender mail = new RecordingSender();

    @BeforeEach
    void open() {
        node = TestNode.withSampleData(folder);
        firstHour = node.gateway.now().truncatedTo(ChronoUnit.HOURS);
        for (UserId user : List.of(ANN, BEN)) {
            var change = UserChange.NONE
                    .with(ProfileField.EMAIL, Optional.of("user" + user + "@uni.example"))
                    .with(ProfileField.MESSAGES, Optional.of("reminders:mail"));
            does(Actor.SYSTEM, new LibraryCommand.ChangeUser(user, change));
        }
        courier = courier();
    }

    /** Moves the clock to tomorrow's noon, because deadlines pause at night. */
    void startAtNoon() {
        Instant now = node.gateway.now();
        firstHour = now.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(36));
        node.clock.advance(Duration.between(now, firstHour));
    }

    /** Enables messaging. Only later events create messages. */
    public void switchOn() {
        courier.createAndSend();
    }

    @AfterEach
    void close() {
        courier.close();
        node.close();
    }

    MessageProducer courier() {
        return courier(MessageQueue.USER_MESSAGES_MAX);
    }

    MessageProducer courier(int queuedMessagesMax) {
        var dispatch = new MessageDispatcher(
                node.gateway,
                Map.of(MessageChannel.MAIL, mail),
                Optional.empty(),
                LinkFactory.NONE,
                (channel, delivery) -> {});
        return new MessageProducer(node.gateway, node.personalNotices(), dispatch, queuedMessagesMax);
    }

    public Outcome does(Actor actor, LibraryCommand command) {
        var call = new Call(actor, "", Duration.ofSeconds(20), Call.Freshness.LINEARIZABLE);
        return node.gateway.propose(call, command).outcome();
    }

    Reservation reserve(UserId user, Instant start) {
        var slot = new Slot(start, start.plus(Duration.ofHours(1)));
        return ((Outcome.Reserved) does(Actor.SYSTEM, new LibraryCommand.Reserve(user, SEAT, slot))).reservation();
    }

    public static Actor student(UserId user) {
        return new Actor(user, Role.STUDENT, "");
    }

    /** Counts from the hour in which the test began, so that the result is the same after the clock has moved. */
    public Instant inHours(int hours) {
        return firstHour.plus(Duration.ofHours(hours));
    }

    public void awaitLetters(PersonalNotice.Kind... kinds) {
        await().untilAsserted(() -> {
            courier.createAndSend();
            assertThat(mail.letters)
                    .extracting(letter -> letter.notice().kind())
                    .containsExactly(kinds);
        });
    }

    <R> R read(Function<MessageQueue, R> query) {
        return node.gateway.read(Call.bySystem("", Duration.ofSeconds(20)), state -> query.apply(state.messages()));
    }

    void awaitAllSent() {
        await().untilAsserted(() -> {
            courier.createAndSend();
            assertThat(waiting()).isZero();
        });
    }

    int waiting() {
        return read(MessageQueue::size);
    }
}
