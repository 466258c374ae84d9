package dlsms.server.metrics;

import dlsms.core.statemachine.PresenceTracker;
import dlsms.core.storage.Outbox;
import dlsms.engine.node.Node;
import dlsms.engine.node.NodeCounters;
import dlsms.engine.node.NodeCounters.Maintenance;
import dlsms.engine.node.NodePressure;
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
import java.util.function.ToDoubleFunction;

/** A node's Prometheus metrics; see {@link MetricDescriptions}. */
public final class NodeMetrics implements AutoCloseable {

    private static final double NANOS_PER_SECOND = 1e9;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final CallMetrics calls = new CallMetrics(registry);

    private Optional<JvmGcMetrics> gcMetrics = Optional.empty();
    private boolean closed;

    /** @param backups this machine's backup folder */
    public NodeMetrics(Optional<Path> backups) {
        registry.config().meterFilter(new MetricDescriptions(registry.config().namingConvention()));
        BackupMetrics.register(registry, backups);
    }

    /** Registers the process metrics. This is slow, so it must not run on the startup thread. */
    public synchronized void registerProcessMetrics() {
        if (closed) {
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
    public CallMetrics calls() {
        return calls;
    }

    /** Returns the contents of {@code /metrics}. */
    String scrape() {
        return registry.scrape();
    }

    public void register(Node node) {
        gauge("dlsms.raft.term", node, n -> n.status().term());
        gauge("dlsms.raft.leads", node, n -> n.isLeader() ? 1 : 0);
        gauge("dlsms.raft.leader.known", node, n -> n.leader().isPresent() ? 1 : 0);
        gauge("dlsms.log.last.index", node, n -> n.status().last().index());
        gauge("dlsms.log.commit.index", node, n -> n.status().commitIndex());
        gauge("dlsms.state.applied.index", node, n -> n.view().appliedIndex());
        gauge("dlsms.clock.offset.seconds", node, n -> n.view().clock().offsetMicros() / 1e6);
        gauge("dlsms.clock.agreed", node, n -> n.view().clock().agreed().equals("yes") ? 1 : 0);
        registerQueue("dlsms.node.proposals", node, n -> n.pressure().proposals());
        registerQueue("dlsms.node.reads", node, n -> n.pressure().reads());
        registerRefusals(node);
        registerLogAndMembers(node);
        registerCounters(node);
        registerMaintenance(node);
    }

    private void registerQueue(String name, Node node, Function<Node, NodePressure.Queue> queue) {
        gauge(name + ".waiting", node, n -> queue.apply(n).waiting());
        gauge(name + ".waiting.limit", node, n -> queue.apply(n).waitingMax());
        gauge(name + ".oldest.seconds", node, n -> queue.apply(n).longestWaitNanos() / NANOS_PER_SECOND);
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
        gauge("dlsms.cluster.level", node, n -> n.stateReport().level());
        gauge("dlsms.log.base.index", node, n -> baseIndex(n));
        gauge("dlsms.log.entries", node, n -> n.status().last().index() - baseIndex(n));
        gauge("dlsms.log.bytes", node, n -> n.view().disk().logBytes());
        gauge("dlsms.members", node, n -> members(n).members().size());
        gauge("dlsms.members.voting", node, n -> members(n).voters().size());
        gauge("dlsms.members.answering", node, n -> n.majority().answering());
        gauge("dlsms.majority.lost", node, n -> n.majority().lost() ? 1 : 0);
        gauge("dlsms.disk.good", node, n -> n.view().disk().health().equals("good") ? 1 : 0);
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
        trafficCounter("dlsms.snapshots.sent.bytes", links, SnapshotTraffic::sentBytes);
        trafficCounter("dlsms.snapshots.received.bytes", links, SnapshotTraffic::receivedBytes);
    }

    private void trafficCounter(String name, PeerLinks links, ToDoubleFunction<SnapshotTraffic> value) {
        FunctionCounter.builder(name, links, l -> value.applyAsDouble(l.snapshotTraffic()))
                .register(registry);
    }

    public void register(DiskSpace space) {
        Gauge.builder("dlsms.disk.free.bytes", space, DiskSpace::usableBytes).register(registry);
    }

    public void register(StateTimeCheck time) {
        Gauge.builder("dlsms.state.ahead.seconds", time, StateTimeCheck::aheadSeconds)
                .register(registry);
    }

    public void register(Outbox outbox) {
        outboxGauge("dlsms.outbox.entries", outbox, o -> o.size().entries());
        outboxGauge("dlsms.outbox.bytes", outbox, o -> o.size().bytes());
        outboxGauge("dlsms.outbox.complete.after", outbox, Outbox::completeAfter);
    }

    private void outboxGauge(String name, Outbox outbox, ToDoubleFunction<Outbox> value) {
        Gauge.builder(name, outbox, value).strongReference(true).register(registry);
    }

    private void registerCounters(Node node) {
        counter("dlsms.node.turns", node, NodeCounters::turns);
        counter("dlsms.node.inputs", node, NodeCounters::inputs);
        counter("dlsms.log.syncs", node, NodeCounters::writes);
        counter("dlsms.log.entries.synced", node, NodeCounters::entriesWritten);
        counter("dlsms.state.entries.applied", node, NodeCounters::entriesApplied);
        counter("dlsms.node.messages.dropped", node, NodeCounters::messagesDropped);
    }

    private void registerMaintenance(Node node) {
        maintenanceCounter("dlsms.disk.sick", node, Maintenance::diskSick);
        maintenanceCounter("dlsms.node.loop.hangs", node, Maintenance::loopHangs);
        maintenanceCounter("dlsms.log.entries.compacted", node, Maintenance::entriesCompacted);
        maintenanceCounter("dlsms.raft.leader.changes", node, Maintenance::leaderChanges);
        maintenanceCounter("dlsms.snapshots.asked", node, Maintenance::snapshotsRequested);
        maintenanceCounter("dlsms.snapshots.sent", node, Maintenance::snapshotsSent);
        maintenanceCounter("dlsms.snapshots.installed", node, Maintenance::snapshotsInstalled);
    }

    private void maintenanceCounter(String name, Node node, ToDoubleFunction<Maintenance> value) {
        counter(name, node, counters -> value.applyAsDouble(counters.maintenance()));
    }

    private void gauge(String name, Node node, ToDoubleFunction<Node> value) {
        Gauge.builder(name, node, value).register(registry);
    }

    private void counter(String name, Node node, ToDoubleFunction<NodeCounters> value) {
        FunctionCounter.builder(name, node, n -> value.applyAsDouble(n.counters()))
                .register(registry);
    }

    @Override
    public synchronized void close() {
        closed = true;
        gcMetrics.ifPresent(JvmGcMetrics::close);
        registry.close();
    }

    public void register(PresenceTracker presence) {
        Gauge.builder("dlsms.presence.suspended.areas", presence::suspendedAreas)
                .register(registry());
    }
}
