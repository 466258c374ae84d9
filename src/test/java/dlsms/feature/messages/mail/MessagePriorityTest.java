package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.MessageCodec;
import dlsms.core.model.LoanUpdate.Step;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.MessagePriority;
import dlsms.feature.messages.SampleLoanMessages;
import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.delivery.MessageFactory;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that thousands of emails to applicants delay neither locker offers nor seat offers. */
class MessagePriorityTest {

    @Test
    void messagesWithADeadlineOvertakeBulkMessages() {
        var queue = new MessageQueue();
        Stream.of(
                        IntStream.range(0, 5_200)
                                .mapToObj(at -> SampleLoanMessages.notice(Step.APPLICATION_LISTED, at)),
                        Stream.of(SampleMessages.notice(PersonalNotice.Kind.CANCELLED, 6_000, "")),
                        IntStream.range(7_000, 7_900).mapToObj(at -> SampleLoanMessages.notice(Step.PLACE_OFFERED, at)),
                        Stream.of(SampleMessages.notice(PersonalNotice.Kind.SEAT_FREE, 8_000, "")))
                .flatMap(notices -> notices)
                .map(notice -> new QueuedMessage(
                        notice.id().toString(), MessageChannel.MAIL, "", notice, MessageFactory.expiresAt(notice)))
                .map(message -> MessageCodec.decode(MessageCodec.encode(message)))
                .forEach(queue::restore);

        List<QueuedMessage> due = queue.findDue(MessageChannel.MAIL, SampleMessages.NOW, 903);
        assertThat(due.stream().map(message -> message.notice().name()).distinct())
                .containsExactly("SEAT_FREE", "PLACE_OFFERED", "CANCELLED", "APPLICATION_LISTED");
        assertThat(due.get(1).notice()).isEqualTo(SampleLoanMessages.notice(Step.PLACE_OFFERED, 7_000));
        assertThat(due.get(1).usefulUntil())
                .isEqualTo(due.get(1).notice().until().orElseThrow());
        assertThat(queue.size(MessageChannel.MAIL)).isEqualTo(6_102);
    }

    @Test
    void hourlyLimitReservesCapacityForHigherPriorities() {
        var limit = new HourlyLimit(5_000, () -> 0);

        assertThat(Stream.of(
                                MessagePriority.BULK,
                                MessagePriority.DEADLINE,
                                MessagePriority.REMINDER,
                                MessagePriority.URGENT)
                        .map(priority -> Stream.generate(() -> limit.tryAcquire(priority))
                                .limit(5_200)
                                .filter(Duration::isZero)
                                .count()))
                .containsExactly(3_500L, 1_000L, 250L, 250L);
    }
}
