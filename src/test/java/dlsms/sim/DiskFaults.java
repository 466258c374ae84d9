package dlsms.sim;

import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import java.util.random.RandomGenerator;

/** Injects temporary and permanent disk faults. It never destroys a majority of the disks. */
final class DiskFaults {
    private final World world;
    private final RandomGenerator dice;

    DiskFaults(World world, RandomGenerator dice) {
        this.world = world;
        this.dice = dice;
    }

    /** Makes the node's writes fail for the given time. */
    void fail(SimulatedNode node, long micros) {
        world.log().line("writes of " + node.id() + " fail for " + micros + " us");
        world.luck().struck(Fault.FAILING_DISK);
        node.trouble().failUntil(world.timeline().nowMicros() + micros);
    }

    /** Makes the node's disk space monitor report a full disk. */
    void fill(SimulatedNode node) {
        world.log().line("the disk of " + node.id() + " is full");
        world.luck().struck(Fault.FULL_DISK);
        node.diskHealth(DiskHealth.FULL);
    }

    void makeRoom(SimulatedNode node) {
        world.log().line("the disk of " + node.id() + " has room again");
        node.diskHealth(DiskHealth.GOOD);
    }

    /** Corrupts the disk, so that the node stops when it reads it. {@code then} must restart it on a new disk. */
    void flip(SimulatedNode node, Runnable then) {
        if (!mayLose(node.id())) {
            return;
        }
        world.log().line("bits flip on the disk of " + node.id());
        world.disks().of(node.id()).damage();
        node.whenDamageIsFound(() -> {
            world.luck().struck(Fault.FLIPPED_BITS);
            replace(node.id());
            then.run();
        });
        if (dice.nextBoolean()) {
            node.crash();
            node.start();
        }
    }

    /** Crashes the node and empties its disk. {@code then} must restart the node. */
    void empty(SimulatedNode node, Runnable then) {
        if (mayLose(node.id())) {
            node.crash();
            world.luck().struck(Fault.EMPTY_DISK);
            replace(node.id());
            then.run();
        }
    }

    private boolean mayLose(NodeId node) {
        Membership committed = world.invariants().committedMembership();
        return world.disks().mayLose(node, committed) && !world.disks().of(node).isDamaged();
    }

    /** Gives the node an empty disk with a new disk number. */
    void replace(NodeId node) {
        world.log().line(node + " has an empty disk");
        world.disks().put(node, new SimulatedDisk(node, dice.nextLong(1, Long.MAX_VALUE), Membership.NONE));
    }
}
