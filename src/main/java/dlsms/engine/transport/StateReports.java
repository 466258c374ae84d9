package dlsms.engine.transport;

import dlsms.engine.node.StateReport;
import dlsms.engine.raft.NodeId;
import dlsms.wire.raft.RaftServiceGrpc;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The peers' state reports. Each connected node is polled once a second. A node that doesn't answer, for example
 * because its release lacks the method, has no report. Polling runs on the I/O thread; any thread may read the reports.
 */
final class StateReports {

    private static final Duration ASK_EVERY = Duration.ofSeconds(1);
    private static final Duration FRESH = Duration.ofSeconds(3);

    private final Supplier<StateReport> own;
    private final Consumer<StateReport> heard;
    private final ConcurrentSkipListMap<NodeId, TimedReport> said = new ConcurrentSkipListMap<>();
    private final ConcurrentSkipListMap<NodeId, Long> askedNanos = new ConcurrentSkipListMap<>();

    private record TimedReport(StateReport report, long atNanos) {

        boolean isFresh() {
            return System.nanoTime() - atNanos < FRESH.toNanos();
        }
    }

    /** @param heard receives each report on the I/O thread */
    StateReports(Supplier<StateReport> own, Consumer<StateReport> heard) {
        this.own = own;
        this.heard = heard;
    }

    /** Requests the peer's report if a poll is due. Called periodically. */
    void ask(NodeId peer, PeerChannel channel) {
        if (!channel.isReady()) {
            said.remove(peer);
            askedNanos.remove(peer);
        } else if (isDue(peer)) {
            askedNanos.put(peer, System.nanoTime());
            RaftServiceGrpc.newStub(channel.channel())
                    .withDeadlineAfter(ASK_EVERY.toMillis(), TimeUnit.MILLISECONDS)
                    .report(WireMessages.report(own.get()), new Answer(peer));
        }
    }

    private boolean isDue(NodeId peer) {
        Long asked = askedNanos.get(peer);
        return asked == null || System.nanoTime() - asked >= ASK_EVERY.toNanos();
    }

    /** Stores a report from {@code peer}. */
    void said(NodeId peer, StateReport report) {
        said.put(peer, new TimedReport(report, System.nanoTime()));
        heard.accept(report);
    }

    /** Returns the reports of the last few seconds, by node name. */
    SortedMap<String, StateReport> fresh() {
        SortedMap<String, StateReport> fresh = new TreeMap<>();
        said.forEach((peer, each) -> {
            if (each.isFresh()) {
                fresh.put(peer.value(), each.report);
            }
        });
        return fresh;
    }

    private final class Answer implements StreamObserver<dlsms.wire.raft.StateReport> {

        private final NodeId from;

        Answer(NodeId from) {
            this.from = from;
        }

        @Override
        public void onNext(dlsms.wire.raft.StateReport report) {
            said(from, WireMessages.report(report));
        }

        // Drops the peer's report, because the peer may now run an older release that lacks this method.
        @Override
        public void onError(Throwable why) {
            said.remove(from);
        }

        @Override
        public void onCompleted() {}
    }
}
