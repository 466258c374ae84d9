package dlsms.feature.messages;

import dlsms.feature.messages.delivery.DeliveryResult;
import dlsms.feature.messages.delivery.MessageSender;
import dlsms.feature.messages.text.MessageContent;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A sender that records its letters and returns scripted results. */
public final class RecordingSender implements MessageSender {

    public final List<MessageContent> letters = new CopyOnWriteArrayList<>();
    private final Deque<DeliveryResult> answers = new ArrayDeque<>();

    /** Whether the mail server counts as unavailable after the scripted failures. */
    public volatile boolean staysAway;

    public final AtomicInteger takeOvers = new AtomicInteger();

    @Override
    public void takeOver() {
        takeOvers.incrementAndGet();
    }

    @Override
    public synchronized boolean isDown() {
        return staysAway && answers.isEmpty();
    }

    /** Makes the next delivery fail temporarily. */
    public synchronized void failOnce(Duration pause) {
        answers.add(new DeliveryResult.TemporaryFailure("greylisted", pause));
    }

    public synchronized void refuseOnce() {
        answers.add(new DeliveryResult.PermanentFailure("no such mailbox"));
    }

    public synchronized void answerOnce(DeliveryResult answer) {
        answers.add(answer);
    }

    @Override
    public synchronized DeliveryResult send(MessageContent letter, String target) {
        letters.add(letter);
        return answers.isEmpty() ? new DeliveryResult.Sent() : answers.remove();
    }
}
