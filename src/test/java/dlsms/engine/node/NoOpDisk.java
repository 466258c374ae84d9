package dlsms.engine.node;

import dlsms.engine.port.Disk;
import dlsms.engine.raft.SnapshotMeta;

/** A fake disk that never fails and does not support installing snapshots. */
public final class NoOpDisk implements Disk {

    @Override
    public void probe() {}

    @Override
    public void reopen() {}

    @Override
    public void install(SnapshotMeta meta) {
        throw new IllegalStateException("there is no snapshot " + meta);
    }
}
