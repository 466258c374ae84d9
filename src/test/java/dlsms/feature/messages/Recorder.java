package dlsms.feature.messages;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A sender that records its letters and returns scripted results. */
final class Recorder implements Sender {

    final List<Letter> letters = new CopyOnWriteArrayList<>();
    private final Deque<Delivery> answers = new ArrayDeque<>();

    /** Whether the mail server counts as unavailable after the scripted failures. */
    volatile boolean staysAway;

    @Override
    public synchronized boolean isAway() {
        return staysAway && answers.isEmpty();
    }

    /** Makes the next delivery fail temporarily. */
    synchronized void failOnce(Duration pause) {
        answers.add(new Delivery.Later("greylisted", pause));
    }

    synchronized void refuseOnce() {
        answers.add(new Delivery.Never("no such mailbox"));
    }

    synchronized void answerOnce(Delivery answer) {
        answers.add(answer);
    }

    @Override
    public synchronized Delivery send(Letter letter, String target) {
        letters.add(letter);
        return answers.isEmpty() ? new Delivery.Sent() : answers.remove();
    }
}
