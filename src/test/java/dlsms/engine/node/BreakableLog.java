package dlsms.engine.node;

import dlsms.core.storage.MemoryLogStore;
import dlsms.engine.port.LogStore;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.RecoveredState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** A log store that can fail its writes, or block them until the test releases them. */
final class BreakableLog implements LogStore {

    private final MemoryLogStore log = new MemoryLogStore();
    final CountDownLatch writeBlocked = new CountDownLatch(1);
    final CountDownLatch release = new CountDownLatch(1);
    volatile boolean broken;
    volatile RuntimeException failure = new IllegalStateException("the disk is broken");
    volatile boolean blocksWrites;

    @Override
    public RecoveredState restore(long appliedIndex, long suffixBytesMax, long suffixEntriesMax) {
        return log.restore(appliedIndex, suffixBytesMax, suffixEntriesMax);
    }

    @Override
    public void append(Optional<HardState> hardState, List<LogEntry> entries) {
        if (broken && !entries.isEmpty()) {
            throw failure;
        }
        if (blocksWrites && !entries.isEmpty()) {
            writeBlocked.countDown();
            waitForRelease();
        }
        log.append(hardState, entries);
    }

    private void waitForRelease() {
        try {
            release.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public List<LogEntry> read(LogReadRequest wanted) {
        return log.read(wanted);
    }

    @Override
    public LogBase compact(long throughIndex) {
        return log.compact(throughIndex);
    }

    @Override
    public long bytes() {
        return log.bytes();
    }
}
