package dlsms.sim;

import dlsms.engine.raft.NodeId;
import dlsms.sim.SimulatedNetwork.Link;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A snapshot transfer between two nodes. Each chunk is sent after the previous one is acknowledged. The transfer ends
 * exactly once, complete or interrupted.
 */
final class SnapshotStream {
    private static final long TIMEOUT_MICROS = 1_000_000;
    private static final long RESTART_MICROS_MAX = 500_000;

    /**
     * The sender, receiver and snapshot of a transfer.
     *
     * @param ended called with whether the snapshot arrived completely
     */
    record Transfer(
            NodeId from,
            SimulatedNode to,
            SimulatedSnapshot snapshot,
            World world,
            BooleanSupplier alive,
            Consumer<Boolean> ended) {}

    private final Transfer transfer;
    private final World world;
    private long generation; // invalidates the callbacks of earlier steps
    private boolean ended;

    SnapshotStream(Transfer parts) {
        this.transfer = parts;
        this.world = parts.world();
    }

    /** Asks the receiver for the next expected chunk, and starts sending there. */
    void start() {
        restartTimeout();
        long asked = generation;
        send(() -> acknowledge(asked, transfer.to().disk().stage(transfer.snapshot())));
    }

    // Sends over the stream's own ordered connection: a chunk arrives exactly once, or the stream breaks.
    private void send(Runnable arrives) {
        var way = new Link(transfer.from(), transfer.to().id());
        world.network().sendOnce(way, world.timeline().nowMicros(), () -> {
            if (!transfer.to().isUp()) {
                end(false);
            } else {
                arrives.run();
            }
        });
    }

    private void acknowledge(long asked, int wanted) {
        var back = new Link(transfer.to().id(), transfer.from());
        world.network().sendOnce(back, world.timeline().nowMicros(), () -> {
            if (!ended && asked == generation) {
                sendChunk(wanted);
            }
        });
    }

    private void sendChunk(int chunk) {
        if (!transfer.alive().getAsBoolean() || world.faultSampler().occurs(Fault.SNAPSHOT_BROKEN, 0.02)) {
            end(false);
            return;
        }
        if (chunk == transfer.snapshot().chunks()) {
            end(true);
            return;
        }
        restartTimeout();
        long asked = generation;
        send(() -> onChunk(chunk, asked));
        if (world.faultSampler().occurs(Fault.SNAPSHOT_REPEATED, 0.05)) {
            world.timeline()
                    .scheduleIn(
                            random().nextLong(3_000_000), () -> transfer.to().receiveChunk(transfer.snapshot(), chunk));
        }
    }

    private void onChunk(int chunk, long asked) {
        boolean last = chunk + 1 == transfer.snapshot().chunks();
        if (last && world.faultSampler().isEnabled(Fault.CRASH_IN_INSTALL) && random().nextInt(4) == 0) {
            CrashPoint point = CrashPoint.INSTALL_POINTS.get(random().nextInt(2));
            transfer.to()
                    .crashAt(
                            point,
                            () -> world.timeline()
                                    .scheduleIn(random().nextLong(RESTART_MICROS_MAX), transfer.to()::start));
        }
        transfer.to().receiveChunk(transfer.snapshot(), chunk);
        transfer.to()
                .disk()
                .nextExpectedChunk(transfer.snapshot())
                .ifPresentOrElse(wanted -> acknowledge(asked, wanted), () -> end(false));
    }

    private RandomGenerator random() {
        return world.faultSampler().random();
    }

    private void restartTimeout() {
        generation += 1;
        long asked = generation;
        world.timeline().scheduleIn(TIMEOUT_MICROS, () -> {
            if (asked == generation) {
                end(false);
            }
        });
    }

    private void end(boolean arrived) {
        if (!ended) {
            ended = true;
            world.log()
                    .add("snapshot " + transfer.snapshot().meta() + " from " + transfer.from() + " to "
                            + transfer.to().id() + (arrived ? " has arrived" : " breaks off"));
            transfer.ended().accept(arrived);
        }
    }
}
