package dlsms.feature.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.state.MessageQueue;
import dlsms.core.seat.value.MessageChannel;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.SeatAnswer;
import dlsms.service.Call;
import dlsms.service.OneNode;
import dlsms.service.Result;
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

/** A base class with a real node whose courier sends emails to a {@link Recorder}. Ann and Ben have email addresses. */
abstract class WithCourier {

    static final UserId ANN = new UserId(4);
    static final UserId BEN = new UserId(5);
    static final SeatId SEAT = new SeatId(7);

    @TempDir
    Path folder;

    OneNode node;
    Courier courier;
    final Recorder mail = new Recorder();

    @BeforeEach
    void open() {
        node = OneNode.withSampleData(folder);
        for (UserId user : List.of(ANN, BEN)) {
            var change = UserChange.NONE
                    .with(ProfileField.EMAIL, Optional.of("user" + user + "@uni.example"))
                    .with(ProfileField.MESSAGES, Optional.of("reminders:mail"));
            does(Actor.SYSTEM, new SeatCommand.ChangeUser(user, change));
        }
        courier = courier();
    }

    /** Enables messaging. Only later events create messages. */
    void switchOn() {
        courier.createAndSend();
    }

    @AfterEach
    void close() {
        courier.close();
        node.close();
    }

    Courier courier() {
        var dispatch = new Dispatch(
                node.gateway,
                Map.of(MessageChannel.MAIL, mail),
                Optional.empty(),
                (user, notice) -> List.of(),
                (channel, delivery) -> {});
        return new Courier(node.gateway, node.personalNotices(), dispatch);
    }

    Outcome does(Actor actor, SeatCommand command) {
        var call = new Call(actor, "", Duration.ofSeconds(20), Call.Freshness.LINEARIZABLE);
        var result = node.gateway.propose(call, command, SeatAnswer::outcome).join();
        assertThat(result).isInstanceOf(Result.Ok.class);
        return Dispatch.value(result);
    }

    Reservation reserve(UserId user, Instant start) {
        var slot = new Slot(start, start.plus(Duration.ofHours(1)));
        return ((Outcome.Reserved) does(Actor.SYSTEM, new SeatCommand.Reserve(user, SEAT, slot))).reservation();
    }

    static Actor student(UserId user) {
        return new Actor(user, Role.STUDENT, "");
    }

    Instant inHours(int hours) {
        return node.gateway.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(hours));
    }

    void awaitLetters(PersonalNotice.Kind... kinds) {
        await().untilAsserted(() -> {
            courier.createAndSend();
            assertThat(mail.letters)
                    .extracting(letter -> letter.notice().kind())
                    .containsExactly(kinds);
        });
    }

    <R> R read(Function<MessageQueue, R> query) {
        return Dispatch.value(node.gateway
                .read(Call.bySystem("", Duration.ofSeconds(20)), state -> query.apply(state.messages()))
                .join());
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
