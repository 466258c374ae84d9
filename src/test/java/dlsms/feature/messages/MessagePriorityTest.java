package dlsms.feature.messages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.MessageCodec;
import dlsms.core.seat.LoanNews.Step;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.state.MessageQueue;
import dlsms.core.seat.value.MessageChannel;
import dlsms.core.seat.value.MessagePriority;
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
                        IntStream.range(0, 5_200).mapToObj(at -> SampleLoanLetters.notice(Step.APPLICATION_LISTED, at)),
                        Stream.of(SampleLetters.notice(PersonalNotice.Kind.CANCELLED, 6_000, "")),
                        IntStream.range(7_000, 7_900).mapToObj(at -> SampleLoanLetters.notice(Step.PLACE_OFFERED, at)),
                        Stream.of(SampleLetters.notice(PersonalNotice.Kind.SEAT_FREE, 8_000, "")))
                .flatMap(notices -> notices)
                .map(notice -> new QueuedMessage(
                        notice.id().toString(), MessageChannel.MAIL, "", notice, MessageMaker.usefulUntil(notice)))
                .map(message -> MessageCodec.decode(MessageCodec.encode(message)))
                .forEach(queue::restore);

        List<QueuedMessage> due = queue.due(MessageChannel.MAIL, SampleLetters.NOW, 903);
        assertThat(due.stream().map(message -> message.notice().name()).distinct())
                .containsExactly("SEAT_FREE", "PLACE_OFFERED", "CANCELLED", "APPLICATION_LISTED");
        assertThat(due.get(1).notice()).isEqualTo(SampleLoanLetters.notice(Step.PLACE_OFFERED, 7_000));
        assertThat(due.get(1).usefulUntil())
                .isEqualTo(due.get(1).notice().until().orElseThrow());
        assertThat(queue.size(MessageChannel.MAIL)).isEqualTo(6_102);
    }

    @Test
    void hourlyLimitReservesCapacityForHigherPriorities() {
        var limit = new HourlyLimit(5_000, () -> 0);

        assertThat(Stream.of(MessagePriority.BULK, MessagePriority.DEADLINE, MessagePriority.URGENT)
                        .map(priority -> Stream.generate(() -> limit.take(priority))
                                .limit(5_200)
                                .filter(Duration::isZero)
                                .count()))
                .containsExactly(3_500L, 1_000L, 500L);
    }
}
