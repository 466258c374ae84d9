package dlsms.sim;

import dlsms.engine.port.Disk;
import dlsms.engine.raft.SnapshotMeta;

/** The simulated {@link Disk}. Its operations take time, may fail and may crash the node. */
final class SimulatedDiskPort implements Disk {
    private final SimulatedLogStore.Dependencies dependencies;
    private final Runnable onReopen;

    /** @param reopened called when the node restarts from the contents of its disk */
    SimulatedDiskPort(SimulatedLogStore.Dependencies parts, Runnable reopened) {
        this.dependencies = parts;
        this.onReopen = reopened;
    }

    @Override
    public void probe() {
        dependencies.diskFaults().check("a probe");
        dependencies.clock().spend(dependencies.writeLatency().nextMicros());
        dependencies.disk().sync();
    }

    @Override
    public void reopen() {
        dependencies.diskFaults().check("opening");
        SimulatedDisk disk = dependencies.disk();
        disk.crash(dependencies.diskFaults().survivingWrites(disk.unsyncedWrites()));
        dependencies.diskFaults().onOpen();
        onReopen.run();
    }

    @Override
    public void install(SnapshotMeta meta) {
        dependencies.diskFaults().check("an install");
        if (!dependencies.disk().hasStaged(meta)) {
            throw dependencies.diskFaults().failure("the install of a snapshot that another one has driven out");
        }
        dependencies.crashPlan().crashIfPlanned(CrashPoint.INSTALL_LOST);
        dependencies.clock().spend(dependencies.writeLatency().nextMicros());
        dependencies.invariants().beforeInstall(dependencies.node(), meta);
        dependencies.disk().install(meta);
        dependencies.invariants().afterInstall(dependencies.node());
        dependencies.crashPlan().crashIfPlanned(CrashPoint.INSTALL_KEPT);
    }
}
