package dlsms.engine.transport;

import dlsms.engine.port.SnapshotReader;
import dlsms.engine.port.SnapshotStaging;
import dlsms.engine.port.Snapshots;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.SnapshotMeta;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;

/** A fake snapshot source and receiver. Each chunk is filled with the lowest byte of its number. */
final class FakeSnapshots implements Snapshots {

    static final int CHUNK_BYTES = 100_000;

    volatile int chunks = 30;
    final AtomicInteger opened = new AtomicInteger();
    final AtomicInteger closed = new AtomicInteger();
    final Staging staging = new Staging();

    static SnapshotMeta meta(long id) {
        var members = new Membership(List.of(new Member(new NodeId("n1"), "h:1", Member.Role.VOTER, 7)));
        return new SnapshotMeta(id, new LogBase(new LogPosition(4, 1_000), -5), new MembershipAt(17, members));
    }

    static byte[] chunk(long number) {
        var bytes = new byte[CHUNK_BYTES];
        Arrays.fill(bytes, (byte) number);
        return bytes;
    }

    @Override
    public SnapshotReader open() {
        return new Reader(opened.incrementAndGet());
    }

    @Override
    public SnapshotStaging staging() {
        return staging;
    }

    private final class Reader implements SnapshotReader {

        private final long id;

        Reader(long id) {
            this.id = id;
        }

        @Override
        public SnapshotMeta meta() {
            return FakeSnapshots.meta(id);
        }

        @Override
        public Optional<byte[]> chunk(long number) {
            return number < chunks ? Optional.of(FakeSnapshots.chunk(number)) : Optional.empty();
        }

        @Override
        public void close() {
            closed.incrementAndGet();
        }
    }

    /** A fake staging area that records the received chunks. */
    static final class Staging implements SnapshotStaging {

        final List<Long> received = new CopyOnWriteArrayList<>();
        volatile LongConsumer beforeChunk = number -> {};
        volatile boolean complete;
        private Optional<SnapshotMeta> current = Optional.empty();
        private long next;

        @Override
        public long begin(SnapshotMeta meta) {
            if (!current.equals(Optional.of(meta))) {
                current = Optional.of(meta);
                next = 0;
            }
            return next;
        }

        @Override
        public void write(long number, byte[] bytes) {
            beforeChunk.accept(number);
            if (number != next || !Arrays.equals(bytes, chunk(number))) {
                throw new IllegalArgumentException("chunk " + number + " came, not " + next);
            }
            next += 1;
            received.add(number);
        }

        @Override
        public void complete(long chunks) {
            if (chunks != next) {
                throw new IllegalArgumentException(chunks + " chunks, not " + next);
            }
            complete = true;
        }
    }
}
