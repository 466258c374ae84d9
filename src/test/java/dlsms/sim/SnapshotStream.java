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
    private static final long PATIENCE_MICROS = 1_000_000;
    private static final long RESTART_MICROS_MAX = 500_000;

    /**
     * The sender, receiver and snapshot of a transfer.
     *
     * @param ended called with whether the snapshot arrived completely
     */
    record Parts(
            NodeId from,
            SimulatedNode to,
            SimulatedSnapshot snapshot,
            World world,
            BooleanSupplier alive,
            Consumer<Boolean> ended) {}

    private final Parts parts;
    private final World world;
    private long progress; // invalidates the callbacks of earlier steps
    private boolean over;

    SnapshotStream(Parts parts) {
        this.parts = parts;
        this.world = parts.world();
    }

    /** Asks the receiver for the next expected chunk, and starts sending there. */
    void start() {
        await();
        long asked = progress;
        carry(() -> answer(asked, parts.to().disk().stage(parts.snapshot())));
    }

    // Sends over the stream's own ordered connection: a chunk arrives exactly once, or the stream breaks.
    private void carry(Runnable arrives) {
        var way = new Link(parts.from(), parts.to().id());
        world.network().carryOnce(way, world.timeline().nowMicros(), () -> {
            if (!parts.to().isUp()) {
                end(false);
            } else {
                arrives.run();
            }
        });
    }

    private void answer(long asked, int wanted) {
        var back = new Link(parts.to().id(), parts.from());
        world.network().carryOnce(back, world.timeline().nowMicros(), () -> {
            if (!over && asked == progress) {
                next(wanted);
            }
        });
    }

    private void next(int chunk) {
        if (!parts.alive().getAsBoolean() || world.luck().strikes(Fault.SNAPSHOT_BROKEN, 0.02)) {
            end(false);
            return;
        }
        if (chunk == parts.snapshot().chunks()) {
            end(true);
            return;
        }
        await();
        long asked = progress;
        carry(() -> arrive(chunk, asked));
        if (world.luck().strikes(Fault.SNAPSHOT_REPEATED, 0.05)) {
            world.timeline().in(dice().nextLong(3_000_000), () -> parts.to().takeChunk(parts.snapshot(), chunk));
        }
    }

    private void arrive(int chunk, long asked) {
        boolean last = chunk + 1 == parts.snapshot().chunks();
        if (last && world.luck().mayStrike(Fault.CRASH_IN_INSTALL) && dice().nextInt(4) == 0) {
            CrashPoint point = CrashPoint.IN_AN_INSTALL.get(dice().nextInt(2));
            parts.to()
                    .crashAt(point, () -> world.timeline().in(dice().nextLong(RESTART_MICROS_MAX), parts.to()::start));
        }
        parts.to().takeChunk(parts.snapshot(), chunk);
        parts.to().disk().wanted(parts.snapshot()).ifPresentOrElse(wanted -> answer(asked, wanted), () -> end(false));
    }

    private RandomGenerator dice() {
        return world.luck().dice();
    }

    private void await() {
        progress += 1;
        long asked = progress;
        world.timeline().in(PATIENCE_MICROS, () -> {
            if (asked == progress) {
                end(false);
            }
        });
    }

    private void end(boolean arrived) {
        if (!over) {
            over = true;
            world.log()
                    .line("snapshot " + parts.snapshot().meta() + " from " + parts.from() + " to "
                            + parts.to().id() + (arrived ? " has arrived" : " breaks off"));
            parts.ended().accept(arrived);
        }
    }
}
