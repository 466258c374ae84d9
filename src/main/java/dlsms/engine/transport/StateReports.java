package dlsms.engine.transport;

import dlsms.engine.port.Clock;
import dlsms.engine.port.StateReport;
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
 * The peers' state reports. Each pair of connected nodes exchanges them once a second, in a call by either node. A
 * node that doesn't answer has no report. Polling runs on the I/O thread; any thread may read the reports.
 */
final class StateReports {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration REPORT_LIFETIME = Duration.ofSeconds(3);

    private final Clock clock;
    private final Supplier<StateReport> ownReport;
    private final Consumer<StateReport> onReport;
    private final ConcurrentSkipListMap<NodeId, TimedReport> reportsByPeer = new ConcurrentSkipListMap<>();
    private final ConcurrentSkipListMap<NodeId, Long> lastExchangeNanos = new ConcurrentSkipListMap<>();

    private record TimedReport(StateReport report, long atNanos) {}

    /** @param onReport receives each report on the I/O thread */
    StateReports(Clock clock, Supplier<StateReport> ownReport, Consumer<StateReport> onReport) {
        this.clock = clock;
        this.ownReport = ownReport;
        this.onReport = onReport;
    }

    /** Requests the peer's report if a poll is due. Called periodically. */
    void pollIfDue(NodeId peer, PeerChannel channel) {
        if (!channel.isReady()) {
            reportsByPeer.remove(peer);
            lastExchangeNanos.remove(peer);
        } else if (isDue(peer)) {
            lastExchangeNanos.put(peer, clock.nanos());
            RaftServiceGrpc.newStub(channel.channel())
                    .withDeadlineAfter(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                    .report(WireMessages.convertReport(ownReport.get()), new ReportObserver(peer));
        }
    }

    boolean isDue(NodeId peer) {
        Long lastExchange = lastExchangeNanos.get(peer);
        return lastExchange == null || clock.nanos() - lastExchange >= POLL_INTERVAL.toNanos();
    }

    /** Stores the report that came with a poll by {@code peer}. That poll replaces this node's next one. */
    void onPolled(NodeId peer, StateReport report) {
        lastExchangeNanos.put(peer, clock.nanos());
        storeReport(peer, report);
    }

    private void storeReport(NodeId peer, StateReport report) {
        reportsByPeer.put(peer, new TimedReport(report, clock.nanos()));
        onReport.accept(report);
    }

    /** Returns the reports of the last few seconds, by node name. */
    SortedMap<String, StateReport> recentReports() {
        SortedMap<String, StateReport> reports = new TreeMap<>();
        reportsByPeer.forEach((peer, each) -> {
            if (clock.nanos() - each.atNanos < REPORT_LIFETIME.toNanos()) {
                reports.put(peer.value(), each.report);
            }
        });
        return reports;
    }

    private final class ReportObserver implements StreamObserver<dlsms.wire.raft.StateReport> {

        private final NodeId from;

        ReportObserver(NodeId from) {
            this.from = from;
        }

        @Override
        public void onNext(dlsms.wire.raft.StateReport report) {
            storeReport(from, WireMessages.convertReport(report));
        }

        // Drops the peer's last report when a poll fails. The peer may be restarting with the previous release.
        @Override
        public void onError(Throwable cause) {
            reportsByPeer.remove(from);
        }

        @Override
        public void onCompleted() {}
    }
}
