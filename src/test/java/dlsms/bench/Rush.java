package dlsms.bench;

import dlsms.process.SlotPool.Hour;
import dlsms.wire.library.ReservationDetail;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * A burst of many clients competing for few slots. A client that is refused for overload retries, and its latency
 * counts from the first attempt. Each slot must go to exactly one client. Thread-safe.
 */
final class Rush implements Workload, AutoCloseable {

    private static final long VERIFY_SECONDS_MAX = 120;

    private final ReservationTarget target;
    private final List<WantedSlot> slots;
    private final int attemptsPerSlot;
    private final AtomicLong attempts = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();
    private final ScheduledExecutorService retryScheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("refused").factory());

    /** The system in which the slots are reserved. */
    interface ReservationTarget {
        /** @param made called with the reservation's id, before {@code reply} */
        void reserve(Hour hour, IntConsumer made, AnswerCallback reply);

        /** @param found called with the reservation that has this id, before {@code reply} */
        void getReservation(int reservation, Consumer<ReservationDetail> found, AnswerCallback reply);
    }

    private record WantedSlot(Hour hour, ConcurrentLinkedQueue<Integer> winners) {}

    /** @param hours the distinct slots to compete for */
    Rush(ReservationTarget desk, List<Hour> hours, int attemptsPerSlot) {
        this.target = desk;
        this.slots = hours.stream()
                .map(hour -> new WantedSlot(hour, new ConcurrentLinkedQueue<>()))
                .toList();
        this.attemptsPerSlot = attemptsPerSlot;
    }

    @Override
    public String name() {
        return "rush";
    }

    /** Returns the total number of attempts over all slots. */
    long totalAttempts() {
        return (long) slots.size() * attemptsPerSlot;
    }

    /** Returns the number of overload refusals. */
    long refusals() {
        return refusals.get();
    }

    // Sends the next attempt. Attempts at the same slot are consecutive, so that they collide.
    @Override
    public void send(AnswerCallback reply) {
        attempt(slots.get((int) (attempts.getAndIncrement() / attemptsPerSlot % slots.size())), reply);
    }

    private void attempt(WantedSlot place, AnswerCallback reply) {
        target.reserve(place.hour(), place.winners()::add, reply.withHandler(answer -> {
            if (answer.kind() == Answer.Kind.REFUSED && answer.retryMillis() > 0) {
                refusals.incrementAndGet();
                retryScheduler.schedule(() -> attempt(place, reply), answer.backoffMicros(), TimeUnit.MICROSECONDS);
            } else {
                reply.onAnswer(answer);
            }
        }));
    }

    /** Returns the ids of the reservations that were made. */
    List<Integer> reservationIds() {
        return slots.stream().flatMap(place -> place.winners().stream()).toList();
    }

    /** Checks, after all attempts, that each slot was reserved once and by its winner. Returns the problems found. */
    List<String> problems() throws InterruptedException {
        var problems = new ConcurrentLinkedQueue<String>();
        var open = new CountDownLatch(slots.size());
        for (var place : slots) {
            if (place.winners().size() == 1) {
                verify(place, problems, open);
            } else {
                problems.add(place.hour() + " was given " + place.winners().size() + " times");
                open.countDown();
            }
        }
        if (!open.await(VERIFY_SECONDS_MAX, TimeUnit.SECONDS)) {
            problems.add(open.getCount() + " reservations could not be looked at");
        }
        return new ArrayList<>(problems);
    }

    private void verify(WantedSlot place, ConcurrentLinkedQueue<String> problems, CountDownLatch open) {
        int id = place.winners().element();
        target.getReservation(
                id,
                held -> {
                    if (held.getSeatId() != place.hour().seatId()
                            || !held.getStartTime().equals(place.hour().start())) {
                        problems.add(place.hour() + " should be reservation " + id + ", which is " + held);
                    }
                },
                answer -> {
                    if (!answer.isDefinite()) {
                        problems.add("reservation " + id + ": " + answer);
                    }
                    open.countDown();
                });
    }

    @Override
    public void close() {
        retryScheduler.shutdownNow();
    }
}
