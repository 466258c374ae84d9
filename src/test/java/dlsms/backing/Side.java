package dlsms.backing;

import dlsms.process.NodeClient;
import dlsms.process.RealCluster;
import dlsms.process.SlotPool;
import dlsms.wire.library.AddSeatRequest;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** One of the compared clusters, with seats that only its load reserves. Not thread-safe. */
final class Side {
    private static final int WARMUP_CLIENTS = 64;
    private static final int HOURS_PER_SEAT = 8_600;
    private static final int SEATS_PER_AREA = 25;
    private static final Duration SETTLE_MAX = Duration.ofSeconds(3);

    private final Load.Target target;

    private Side(Load.Target target) {
        this.target = target;
    }

    /** Adds enough seats for {@code reservationsMax} reservations, and waits until they exist. */
    static Side of(RealCluster cluster, long reservationsMax, boolean sendsRequestIds) {
        var nodes = cluster.operators();
        int seats = (int) (reservationsMax / HOURS_PER_SEAT + 1);
        var ids = IntStream.range(0, seats)
                .map(i -> addSeat(nodes.get(i % nodes.size()), i))
                .boxed()
                .toList();
        return new Side(new Load.Target(
                nodes, new SlotPool(ids), new LinkedBlockingQueue<>(), new Failures(), sendsRequestIds));
    }

    private static int addSeat(NodeClient node, int number) {
        var request = AddSeatRequest.newBuilder()
                .setBranch("Measured Library")
                .setArea("Zone " + number / SEATS_PER_AREA)
                .setRequestId(UUID.randomUUID().toString())
                .build();
        return node.operator().addSeat(request).getSeat().getId();
    }

    void warmUp(Duration duration) {
        try (var loop = loop(WARMUP_CLIENTS)) {
            loop.measure(duration);
        }
    }

    /** Starts clients that reserve until the load is closed. */
    Load loop(int clients) {
        return new Load(target, clients);
    }

    /** Runs the load, lets it settle and measures it for the given duration. */
    Load.Measured window(int clients, Duration duration) {
        try (var loop = loop(clients)) {
            settle(duration);
            return loop.measure(duration);
        }
    }

    /** Returns the failures of all loads on this cluster. */
    Failures failures() {
        return target.failures();
    }

    /** Sleeps to let the load settle before a measurement window of the given length. */
    static void settle(Duration window) {
        sleep(window.compareTo(SETTLE_MAX) < 0 ? window : SETTLE_MAX);
    }

    static void sleep(Duration duration) {
        try {
            TimeUnit.NANOSECONDS.sleep(duration.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
