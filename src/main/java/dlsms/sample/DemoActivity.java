package dlsms.sample;

import dlsms.sample.StudentActions.HeldReservation;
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
    private static final Duration FAST_PHASE_DURATION = Duration.ofMinutes(20);

    private static final int FAST_INTERVAL_SECONDS = 8;

    /**
     * The interval between seat changes after the initial fast phase. A faster pace would fill the reports with short
     * stays.
     */
    private static final int SLOW_INTERVAL_SECONDS = 50;

    /** The minimum remaining time for which a simulated user takes over a seat. */
    private static final Duration REMAINING_STAY_MIN = Duration.ofMinutes(25);

    private final StudentActions actions;
    private final Agenda agenda;
    private final Random random = new Random();
    private final List<HeldReservation> activeReservations = new ArrayList<>();
    private int nextPersonIndex;
    private int tickCount;

    DemoActivity(StudentActions actions, Agenda agenda) {
        this.actions = actions;
        this.agenda = agenda;
    }

    void begin() {
        Instant now = now();
        agenda.schedule(now, () -> tick(now.plus(FAST_PHASE_DURATION)));
    }

    void recordSeated(HeldReservation reservation) {
        activeReservations.add(reservation);
    }

    /** Returns a simulated user who has no planned visits and currently no seat in this room. */
    String nextIdleStudent() {
        return Stream.generate(() -> SampleStudents.studentId(SampleStudents.REGULAR_VISITOR_COUNT
                        + nextPersonIndex++ % (SampleStudents.TOTAL_COUNT - SampleStudents.REGULAR_VISITOR_COUNT)))
                .filter(studentId -> activeReservations.stream()
                        .noneMatch(reservation -> reservation.studentId().equals(studentId)))
                .findFirst()
                .orElseThrow();
    }

    private void tick(Instant fastUntil) {
        Instant now = now();
        activeReservations.removeIf(reservation -> !reservation.end().isAfter(now));
        pickReservationToEnd(now).ifPresent(reservation -> {
            activeReservations.remove(reservation);
            if (tickCount % 4 == 0) {
                handOver(reservation, now);
            } else {
                actions.checkOut(reservation);
                agenda.schedule(
                        now.plusSeconds(random.nextInt(12, 40)), () -> takeOver(nextIdleStudent(), reservation));
            }
        });
        tickCount += 1;
        agenda.schedule(
                now.plusSeconds(now.isBefore(fastUntil) ? FAST_INTERVAL_SECONDS : SLOW_INTERVAL_SECONDS),
                () -> tick(fastUntil));
    }

    /**
     * Picks the next simulated user to leave. Prefers a seat that a real user is waiting for, so that the real user
     * gets an offer.
     */
    private Optional<HeldReservation> pickReservationToEnd(Instant now) {
        Set<Integer> waitlistedSeatIds = actions.listWaitlist().stream()
                .filter(entry -> !SampleStudents.isSimulated(entry.getStudentId()) && !entry.hasNotifyTime())
                .map(WaitlistEntry::getSeatId)
                .collect(Collectors.toSet());
        Collections.shuffle(activeReservations, random);
        return activeReservations.stream()
                .filter(reservation -> waitlistedSeatIds.contains(reservation.seatId()))
                .findFirst()
                .or(() -> activeReservations.stream()
                        .filter(reservation -> reservation.end().isAfter(now.plus(REMAINING_STAY_MIN)))
                        .findFirst());
    }

    /**
     * Simulates a waitlist handover: a user waits for the seat, gets an offer when its holder leaves, and takes the
     * seat shortly afterwards.
     */
    private void handOver(HeldReservation reservation, Instant now) {
        String waitingStudentId = nextIdleStudent();
        Optional<WaitlistEntry> entry =
                actions.joinWaitlist(waitingStudentId, reservation.seatId(), now.plusSeconds(5), reservation.end());
        agenda.schedule(now.plusSeconds(6), () -> actions.checkOut(reservation));
        agenda.schedule(now.plusSeconds(random.nextInt(40, 60)), () -> {
            takeOver(waitingStudentId, reservation);
            entry.ifPresent(actions::leaveWaitlist);
        });
    }

    private void takeOver(String studentId, HeldReservation endedReservation) {
        actions.sitDown(studentId, endedReservation.seatId(), endedReservation.end())
                .ifPresent(activeReservations::add);
    }

    private Instant now() {
        return actions.client().now();
    }
}
