package dlsms.sim;

import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import java.util.random.RandomGenerator;

/** Injects temporary and permanent disk faults. It never destroys a majority of the disks. */
final class DiskFaults {
    private final World world;
    private final RandomGenerator random;

    DiskFaults(World world, RandomGenerator dice) {
        this.world = world;
        this.random = dice;
    }

    /** Makes the node's writes fail for the given time. */
    void fail(SimulatedNode node, long micros) {
        world.log().add("writes of " + node.id() + " fail for " + micros + " us");
        world.faultSampler().count(Fault.FAILING_DISK);
        node.diskFaults().failUntil(world.timeline().nowMicros() + micros);
    }

    /** Makes the node's disk space monitor report a full disk. */
    void fill(SimulatedNode node) {
        world.log().add("the disk of " + node.id() + " is full");
        world.faultSampler().count(Fault.FULL_DISK);
        node.setDiskHealth(DiskHealth.FULL);
    }

    void freeSpace(SimulatedNode node) {
        world.log().add("the disk of " + node.id() + " has room again");
        node.setDiskHealth(DiskHealth.GOOD);
    }

    /** Corrupts the disk, so that the node stops when it reads it. {@code then} must restart it on a new disk. */
    void corrupt(SimulatedNode node, Runnable then) {
        if (!mayLose(node.id())) {
            return;
        }
        world.log().add("bits flip on the disk of " + node.id());
        world.disks().of(node.id()).damage();
        node.whenDamageIsFound(() -> {
            world.faultSampler().count(Fault.FLIPPED_BITS);
            replace(node.id());
            then.run();
        });
        if (random.nextBoolean()) {
            node.crash();
            node.start();
        }
    }

    /** Crashes the node and empties its disk. {@code then} must restart the node. */
    void wipe(SimulatedNode node, Runnable then) {
        if (mayLose(node.id())) {
            node.crash();
            world.faultSampler().count(Fault.EMPTY_DISK);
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
        world.log().add(node + " has an empty disk");
        world.disks().put(node, new SimulatedDisk(node, random.nextLong(1, Long.MAX_VALUE), Membership.NONE));
    }
}
