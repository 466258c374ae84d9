package dlsms.sim;

import dlsms.engine.node.Disk;
import dlsms.engine.raft.SnapshotMeta;

/** The simulated {@link Disk}. Its operations take time, may fail and may crash the node. */
final class SimulatedDiskPort implements Disk {
    private final SimulatedLogStore.Parts parts;
    private final Runnable reopened;

    /** @param reopened called when the node restarts from the contents of its disk */
    SimulatedDiskPort(SimulatedLogStore.Parts parts, Runnable reopened) {
        this.parts = parts;
        this.reopened = reopened;
    }

    @Override
    public void probe() {
        parts.trouble().check("a probe");
        parts.clock().spend(parts.writing().nextMicros());
        parts.disk().sync();
    }

    @Override
    public void reopen() {
        parts.trouble().check("opening");
        SimulatedDisk disk = parts.disk();
        disk.crash(parts.trouble().kept(disk.unsyncedWrites()));
        parts.trouble().opened();
        reopened.run();
    }

    @Override
    public void install(SnapshotMeta meta) {
        parts.trouble().check("an install");
        if (!parts.disk().hasStaged(meta)) {
            throw parts.trouble().failure("the install of a snapshot that another one has driven out");
        }
        parts.plan().pass(CrashPoint.INSTALL_LOST);
        parts.clock().spend(parts.writing().nextMicros());
        parts.invariants().installing(parts.node(), meta);
        parts.disk().install(meta);
        parts.invariants().installed(parts.node());
        parts.plan().pass(CrashPoint.INSTALL_KEPT);
    }
}
