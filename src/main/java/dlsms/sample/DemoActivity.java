package dlsms.sample;

import dlsms.sample.Steps.Held;
import dlsms.wire.v1.WaitlistEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates visible activity in the first sample room. In a real room a seat changes hands only every few minutes, which
 * is too slow for a demo. Simulated users therefore leave early and other users take over their remaining time, so the
 * planned occupancy is preserved. Not thread-safe.
 */
final class DemoActivity {

    /** The duration of the initial fast phase, when somebody is most likely to be watching. */
    private static final Duration BRISK_FOR = Duration.ofMinutes(20);

    private static final int BRISK_SECONDS = 8;

    /**
     * The interval between seat changes after the initial fast phase. A faster pace would fill the reports with short
     * stays.
     */
    private static final int CALM_SECONDS = 50;

    /** The minimum remaining time for which a simulated user takes over a seat. */
    private static final Duration STAY_MIN = Duration.ofMinutes(25);

    private final Steps steps;
    private final Agenda agenda;
    private final Random random = new Random();
    private final List<Held> seated = new ArrayList<>();
    private int turn;
    private int beats;

    DemoActivity(Steps steps, Agenda agenda) {
        this.steps = steps;
        this.agenda = agenda;
    }

    void begin() {
        Instant now = now();
        agenda.at(now, () -> beat(now.plus(BRISK_FOR)));
    }

    void seated(Held held) {
        seated.add(held);
    }

    /** Returns a simulated user who has no planned visits and currently no seat in this room. */
    String nextPerson() {
        return Stream.generate(() -> People.studentId(People.REGULARS + turn++ % (People.ALL - People.REGULARS)))
                .filter(studentId ->
                        seated.stream().noneMatch(held -> held.studentId().equals(studentId)))
                .findFirst()
                .orElseThrow();
    }

    private void beat(Instant briskUntil) {
        Instant now = now();
        seated.removeIf(held -> !held.end().isAfter(now));
        leaver(now).ifPresent(held -> {
            seated.remove(held);
            if (beats % 4 == 0) {
                handOver(held, now);
            } else {
                steps.leave(held);
                agenda.at(now.plusSeconds(random.nextInt(12, 40)), () -> take(nextPerson(), held));
            }
        });
        beats += 1;
        agenda.at(now.plusSeconds(now.isBefore(briskUntil) ? BRISK_SECONDS : CALM_SECONDS), () -> beat(briskUntil));
    }

    /**
     * Picks the next simulated user to leave. Prefers a seat that a real user is waiting for, so that the real user
     * gets an offer.
     */
    private Optional<Held> leaver(Instant now) {
        Set<Integer> wanted = steps.waiting().stream()
                .filter(entry -> !People.isOne(entry.getStudentId()) && !entry.hasNotifyTime())
                .map(WaitlistEntry::getSeatId)
                .collect(Collectors.toSet());
        Collections.shuffle(seated, random);
        return seated.stream()
                .filter(held -> wanted.contains(held.seat()))
                .findFirst()
                .or(() -> seated.stream()
                        .filter(held -> held.end().isAfter(now.plus(STAY_MIN)))
                        .findFirst());
    }

    /**
     * Simulates a waitlist handover: a user waits for the seat, gets an offer when its holder leaves, and takes the
     * seat shortly afterwards.
     */
    private void handOver(Held held, Instant now) {
        String waiter = nextPerson();
        Optional<WaitlistEntry> entry = steps.waitFor(waiter, held.seat(), now.plusSeconds(5), held.end());
        agenda.at(now.plusSeconds(6), () -> steps.leave(held));
        agenda.at(now.plusSeconds(random.nextInt(40, 60)), () -> {
            take(waiter, held);
            entry.ifPresent(steps::stopWaiting);
        });
    }

    private void take(String studentId, Held left) {
        steps.sitDown(studentId, left.seat(), left.end()).ifPresent(seated::add);
    }

    private Instant now() {
        return steps.calls().now();
    }
}
