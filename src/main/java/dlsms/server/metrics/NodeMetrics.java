package dlsms.server.metrics;

import dlsms.core.statemachine.PresenceTracker;
import dlsms.core.storage.Outbox;
import dlsms.engine.node.Node;
import dlsms.engine.node.NodeCounters;
import dlsms.engine.node.NodeCounters.Maintenance;
import dlsms.engine.node.NodePressure;
import dlsms.engine.port.HeapUsage;
import dlsms.engine.raft.Membership;
import dlsms.engine.transport.PeerLinks;
import dlsms.engine.transport.SnapshotTraffic;
import dlsms.server.folder.DiskSpace;
import dlsms.service.ReleaseName;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** A node's Prometheus metrics; see {@link MetricDescriptions}. */
public final class NodeMetrics implements AutoCloseable {

    private static final double NANOS_PER_SECOND = 1e9;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final CallMetrics callMetrics = new CallMetrics(registry);

    private Optional<JvmGcMetrics> gcMetrics = Optional.empty();
    private boolean isClosed;

    /** @param backupFolder this machine's backup folder */
    public NodeMetrics(Optional<Path> backupFolder) {
        registry.config().meterFilter(new MetricDescriptions(registry.config().namingConvention()));
        BackupMetrics.register(registry, backupFolder);
    }

    /** Registers the process metrics. This is slow, so it must not run on the startup thread. */
    public synchronized void registerProcessMetrics() {
        if (isClosed) {
            return;
        }
        Gauge.builder("dlsms.release", () -> 1)
                .tag("release", ReleaseName.NAME.orElse("built from a checkout"))
                .register(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        gcMetrics = Optional.of(new JvmGcMetrics());
        gcMetrics.get().bindTo(registry);
    }

    public PrometheusMeterRegistry registry() {
        return registry;
    }

    /** Returns the call metrics, which the gRPC and HTTP ports share. */
    public CallMetrics callMetrics() {
        return callMetrics;
    }

    /** Returns the contents of {@code /metrics}. */
    String scrape() {
        return registry.scrape();
    }

    public void register(Node node) {
        registerGauge("dlsms.raft.term", node, n -> n.status().term());
        registerGauge("dlsms.raft.leads", node, n -> n.isLeader() ? 1 : 0);
        registerGauge("dlsms.raft.leader.known", node, n -> n.leader().isPresent() ? 1 : 0);
        registerGauge("dlsms.log.last.index", node, n -> n.status().last().index());
        registerGauge("dlsms.log.commit.index", node, n -> n.status().commitIndex());
        registerGauge("dlsms.state.applied.index", node, n -> n.view().appliedIndex());
        registerGauge("dlsms.clock.offset.seconds", node, n -> n.view().clock().offsetMicros() / 1e6);
        registerGauge("dlsms.clock.agreed", node, n -> n.view().clock().agreed().equals("yes") ? 1 : 0);
        registerQueue("dlsms.node.proposals", node, n -> n.pressure().proposals());
        registerQueue("dlsms.node.reads", node, n -> n.pressure().reads());
        registerRefusals(node);
        registerLogAndMembers(node);
        registerCounters(node);
        registerMaintenance(node);
    }

    private void registerQueue(String name, Node node, Function<Node, NodePressure.Queue> queue) {
        registerGauge(name + ".waiting", node, n -> queue.apply(n).waiting());
        registerGauge(name + ".waiting.limit", node, n -> queue.apply(n).waitingMax());
        registerGauge(name + ".oldest.seconds", node, n -> queue.apply(n).longestWaitNanos() / NANOS_PER_SECOND);
    }

    private void registerRefusals(Node node) {
        for (String limit : node.pressure().refused().keySet()) {
            FunctionCounter.builder(
                            "dlsms.node.refused",
                            node,
                            n -> n.pressure().refused().get(limit))
                    .tag("limit", limit)
                    .register(registry);
        }
    }

    private void registerLogAndMembers(Node node) {
        registerGauge("dlsms.cluster.level", node, n -> n.stateReport().level());
        registerGauge("dlsms.log.base.index", node, n -> baseIndex(n));
        registerGauge("dlsms.log.entries", node, n -> n.status().last().index() - baseIndex(n));
        registerGauge("dlsms.log.bytes", node, n -> n.view().disk().logBytes());
        registerGauge("dlsms.members", node, n -> members(n).members().size());
        registerGauge("dlsms.members.voting", node, n -> members(n).voters().size());
        registerGauge("dlsms.members.answering", node, n -> n.majority().answering());
        registerGauge("dlsms.majority.lost", node, n -> n.majority().lost() ? 1 : 0);
        registerGauge("dlsms.disk.good", node, n -> n.view().disk().health().equals("good") ? 1 : 0);
    }

    private static long baseIndex(Node node) {
        return node.status().base().index();
    }

    private static Membership members(Node node) {
        return node.status().membership().membership();
    }

    /** Returns the timer for synced writes to the log. */
    public Timer logWriteTimer() {
        return Timer.builder("dlsms.log.write").register(registry);
    }

    public void register(PeerLinks links) {
        Gauge.builder(
                        "dlsms.snapshots.under.way",
                        links,
                        l -> l.snapshotTraffic().running().size())
                .register(registry);
        registerTrafficCounter("dlsms.snapshots.sent.bytes", links, SnapshotTraffic::sentBytes);
        registerTrafficCounter("dlsms.snapshots.received.bytes", links, SnapshotTraffic::receivedBytes);
    }

    private void registerTrafficCounter(String name, PeerLinks links, ToDoubleFunction<SnapshotTraffic> value) {
        FunctionCounter.builder(name, links, l -> value.applyAsDouble(l.snapshotTraffic()))
                .register(registry);
    }

    public void register(DiskSpace space) {
        Gauge.builder("dlsms.disk.free.bytes", space, DiskSpace::usableBytes).register(registry);
    }

    public void registerHeap(Supplier<HeapUsage> heap) {
        Gauge.builder("dlsms.heap.live.bytes", () -> heap.get().liveBytes()).register(registry);
        Gauge.builder("dlsms.heap.capacity.bytes", () -> heap.get().capacityBytes())
                .register(registry);
    }

    public void register(StateTimeCheck time) {
        Gauge.builder("dlsms.state.ahead.seconds", time, StateTimeCheck::aheadSeconds)
                .register(registry);
    }

    public void register(Outbox outbox) {
        registerOutboxGauge("dlsms.outbox.entries", outbox, o -> o.size().entries());
        registerOutboxGauge("dlsms.outbox.bytes", outbox, o -> o.size().bytes());
        registerOutboxGauge("dlsms.outbox.complete.after", outbox, Outbox::completeAfter);
    }

    private void registerOutboxGauge(String name, Outbox outbox, ToDoubleFunction<Outbox> value) {
        Gauge.builder(name, outbox, value).strongReference(true).register(registry);
    }

    private void registerCounters(Node node) {
        registerCounter("dlsms.node.turns", node, NodeCounters::turns);
        registerCounter("dlsms.node.inputs", node, NodeCounters::inputs);
        registerCounter("dlsms.log.syncs", node, NodeCounters::writes);
        registerCounter("dlsms.log.entries.synced", node, NodeCounters::entriesWritten);
        registerCounter("dlsms.state.entries.applied", node, NodeCounters::entriesApplied);
        registerCounter("dlsms.node.messages.sent", node, NodeCounters::messagesSent);
        registerCounter("dlsms.node.messages.dropped", node, NodeCounters::messagesDropped);
    }

    private void registerMaintenance(Node node) {
        registerMaintenanceCounter("dlsms.disk.sick", node, Maintenance::diskSick);
        registerMaintenanceCounter("dlsms.node.loop.hangs", node, Maintenance::loopHangs);
        registerMaintenanceCounter("dlsms.log.entries.compacted", node, Maintenance::entriesCompacted);
        registerMaintenanceCounter("dlsms.raft.leader.changes", node, Maintenance::leaderChanges);
        registerMaintenanceCounter("dlsms.snapshots.asked", node, Maintenance::snapshotsRequested);
        registerMaintenanceCounter("dlsms.snapshots.sent", node, Maintenance::snapshotsSent);
        registerMaintenanceCounter("dlsms.snapshots.installed", node, Maintenance::snapshotsInstalled);
    }

    private void registerMaintenanceCounter(String name, Node node, ToDoubleFunction<Maintenance> value) {
        registerCounter(name, node, counters -> value.applyAsDouble(counters.maintenance()));
    }

    private void registerGauge(String name, Node node, ToDoubleFunction<Node> value) {
        Gauge.builder(name, node, value).register(registry);
    }

    private void registerCounter(String name, Node node, ToDoubleFunction<NodeCounters> value) {
        FunctionCounter.builder(name, node, n -> value.applyAsDouble(n.counters()))
                .register(registry);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        gcMetrics.ifPresent(JvmGcMetrics::close);
        registry.close();
    }

    public void register(PresenceTracker presence) {
        Gauge.builder("dlsms.presence.suspended.areas", presence::offlineAreaCount)
                .register(registry());
    }
}
