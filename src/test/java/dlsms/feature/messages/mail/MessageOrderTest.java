package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.Slot;
import dlsms.feature.messages.SampleMessages;
import dlsms.feature.messages.delivery.MessageFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the time by which a message must be read decides its place in the queue and its share of the limit. */
class MessageOrderTest {

    private static final Instant NOW = SampleMessages.NOW;
    private static final int DAY = 24 * 60;

    private final MessageQueue queue = new MessageQueue();

    @Test
    void sameKindIsUrgentOrNotAccordingToItsTime() {
        add("cancelled next week", about(Kind.CANCELLED, 7 * DAY));
        add("reserved for tomorrow", about(Kind.RESERVED, DAY));
        add("offer until tonight", offer(600));
        add("won for this afternoon", about(Kind.DRAW_WON, 180));
        add("reminder", about(Kind.CHECK_IN_SOON, 15).withUntil(in(15)));
        add("cancelled in five minutes", about(Kind.CANCELLED, 5));

        assertThat(due(NOW))
                .containsExactly(
                        "cancelled in five minutes",
                        "reminder",
                        "won for this afternoon",
                        "offer until tonight",
                        "reserved for tomorrow",
                        "cancelled next week");
    }

    @Test
    void offerWaitsNeitherForRemindersNorForMessagesWhoseTimeHasPassed() {
        IntStream.range(0, 2_000).forEach(each -> {
            add("late " + each, about(Kind.CANCELLED, 1));
            add("reminder " + each, about(Kind.CHECK_IN_SOON, 15).withUntil(in(15)));
        });
        add("next week", about(Kind.RESERVED, 7 * DAY));
        add("offer", offer(45));

        assertThat(due(in(10)).stream().map(id -> id.split(" ")[0]).distinct())
                .containsExactly("offer", "reminder", "next", "late");
    }

    @Test
    void offerStaysFirstAfterItsDeadline() {
        add("offer", offer(10));
        add("cancelled", about(Kind.CANCELLED, DAY + 1));

        assertThat(due(in(DAY))).containsExactly("offer", "cancelled");
        assertThat(queue.get("offer").orElseThrow().isExpiredAt(in(DAY))).isFalse();
    }

    @Test
    void fullQueueShedsWhatIsLateAndThenWhatCanWaitLongestButNoOffer() {
        add("offer", offer(30 * DAY));
        add("tomorrow", about(Kind.CANCELLED, DAY));
        add("next week", about(Kind.CANCELLED, 7 * DAY));
        add("late", about(Kind.CANCELLED, 1));

        assertThat(queue.findExcess(4, in(2))).isEmpty();
        assertThat(queue.findExcess(2, in(2))).map(QueuedMessage::id).containsExactly("late", "next week");
        assertThat(queue.findExcess(0, in(2))).map(QueuedMessage::id).doesNotContain("offer");
    }

    @Test
    void hourlyLimitLeavesRoomForWhatHasLessTime() {
        var limit = new HourlyLimit(5_000, () -> 0);

        assertThat(Stream.of(DAY, 60, 15, 0).map(minutes -> {
                    int available = limit.available(Duration.ofMinutes(minutes));
                    IntStream.range(0, available).forEach(_ -> limit.record());
                    return available;
                }))
                .containsExactly(3_500, 1_000, 250, 250);
    }

    private static Instant in(int minutes) {
        return NOW.plus(Duration.ofMinutes(minutes));
    }

    private static PersonalNotice offer(int minutes) {
        return SampleMessages.notice(Kind.SEAT_FREE, 1, "").withUntil(in(minutes));
    }

    /** Returns a notice about two hours that start in this many minutes. */
    private static PersonalNotice about(Kind kind, int minutes) {
        PersonalNotice sample = SampleMessages.notice(Kind.RESERVED, 1, "");
        Reservation stay = sample.reservation()
                .orElseThrow()
                .withSlot(new Slot(in(minutes), in(minutes + 120)))
                .with(kind == Kind.CANCELLED ? Reservation.Status.CANCELLED : Reservation.Status.CONFIRMED);
        return PersonalNotice.of(sample.id(), sample.user(), kind, NOW, stay);
    }

    private void add(String id, PersonalNotice notice) {
        queue.restore(new QueuedMessage(id, MessageChannel.MAIL, "", notice, MessageFactory.expiresAt(notice)));
    }

    private List<String> due(Instant now) {
        return queue.findDue(MessageChannel.MAIL, now, Integer.MAX_VALUE).stream()
                .map(QueuedMessage::id)
                .toList();
    }
}
