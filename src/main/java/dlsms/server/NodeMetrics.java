package dlsms.server;

import dlsms.core.statemachine.PresenceWatch;
import dlsms.core.storage.Outbox;
import dlsms.engine.node.Node;
import dlsms.engine.node.NodeCounters;
import dlsms.engine.node.NodeCounters.Upkeep;
import dlsms.engine.node.NodePressure;
import dlsms.engine.raft.Membership;
import dlsms.engine.transport.PeerLinks;
import dlsms.engine.transport.SnapshotTraffic;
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

/** A node's Prometheus metrics; see {@link MetricTexts}. */
final class NodeMetrics implements AutoCloseable {

    private static final double NANOS = 1e9;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final CallMetrics calls = new CallMetrics(registry);

    private Optional<JvmGcMetrics> garbage = Optional.empty();
    private boolean closed;

    /** @param backups this machine's backup folder */
    NodeMetrics(Optional<Path> backups) {
        registry.config().meterFilter(new MetricTexts(registry.config().namingConvention()));
        BackupMetrics.watch(registry, backups);
    }

    /** Registers the process metrics. This is slow, so it must not run on the startup thread. */
    synchronized void watchProcess() {
        if (closed) {
            return;
        }
        Gauge.builder("dlsms.release", () -> 1)
                .tag("release", ReleaseName.NAME.orElse("built from a checkout"))
                .register(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        garbage = Optional.of(new JvmGcMetrics());
        garbage.get().bindTo(registry);
    }

    PrometheusMeterRegistry registry() {
        return registry;
    }

    /** Returns the call metrics, which the gRPC and HTTP ports share. */
    CallMetrics calls() {
        return calls;
    }

    /** Returns the contents of {@code /metrics}. */
    String text() {
        return registry.scrape();
    }

    void watch(Node node) {
        gauge("dlsms.raft.term", node, n -> n.status().term());
        gauge("dlsms.raft.leads", node, n -> n.leads() ? 1 : 0);
        gauge("dlsms.raft.leader.known", node, n -> n.leader().isPresent() ? 1 : 0);
        gauge("dlsms.log.last.index", node, n -> n.status().last().index());
        gauge("dlsms.log.commit.index", node, n -> n.status().commitIndex());
        gauge("dlsms.state.applied.index", node, n -> n.view().appliedIndex());
        gauge("dlsms.clock.offset.seconds", node, n -> n.view().clock().offMicros() / 1e6);
        gauge("dlsms.clock.agreed", node, n -> n.view().clock().agreed().equals("yes") ? 1 : 0);
        watchQueue("dlsms.node.proposals", node, n -> n.pressure().proposals());
        watchQueue("dlsms.node.reads", node, n -> n.pressure().reads());
        watchRefused(node);
        watchLogAndMembers(node);
        watchCounters(node);
        watchUpkeep(node);
    }

    private void watchQueue(String name, Node node, Function<Node, NodePressure.Queue> queue) {
        gauge(name + ".waiting", node, n -> queue.apply(n).waiting());
        gauge(name + ".waiting.limit", node, n -> queue.apply(n).waitingMax());
        gauge(name + ".oldest.seconds", node, n -> queue.apply(n).oldestNanos() / NANOS);
    }

    private void watchRefused(Node node) {
        for (String limit : node.pressure().refused().keySet()) {
            FunctionCounter.builder(
                            "dlsms.node.refused",
                            node,
                            n -> n.pressure().refused().get(limit))
                    .tag("limit", limit)
                    .register(registry);
        }
    }

    private void watchLogAndMembers(Node node) {
        gauge("dlsms.cluster.level", node, n -> n.report().level());
        gauge("dlsms.log.base.index", node, n -> base(n));
        gauge("dlsms.log.entries", node, n -> n.status().last().index() - base(n));
        gauge("dlsms.log.bytes", node, n -> n.view().disk().logBytes());
        gauge("dlsms.members", node, n -> members(n).members().size());
        gauge("dlsms.members.voting", node, n -> members(n).voters().size());
        gauge("dlsms.members.answering", node, n -> n.majority().answering());
        gauge("dlsms.majority.lost", node, n -> n.majority().lost() ? 1 : 0);
        gauge("dlsms.disk.good", node, n -> n.view().disk().health().equals("good") ? 1 : 0);
    }

    private static long base(Node node) {
        return node.status().base().index();
    }

    private static Membership members(Node node) {
        return node.status().membership().membership();
    }

    /** Returns the timer for synced writes to the log. */
    Timer writes() {
        return Timer.builder("dlsms.log.write").register(registry);
    }

    void watch(PeerLinks links) {
        Gauge.builder(
                        "dlsms.snapshots.under.way",
                        links,
                        l -> l.snapshotTraffic().running().size())
                .register(registry);
        traffic("dlsms.snapshots.sent.bytes", links, SnapshotTraffic::sentBytes);
        traffic("dlsms.snapshots.received.bytes", links, SnapshotTraffic::receivedBytes);
    }

    private void traffic(String name, PeerLinks links, ToDoubleFunction<SnapshotTraffic> value) {
        FunctionCounter.builder(name, links, l -> value.applyAsDouble(l.snapshotTraffic()))
                .register(registry);
    }

    void watch(DiskSpace space) {
        Gauge.builder("dlsms.disk.free.bytes", space, DiskSpace::usableBytes).register(registry);
    }

    void watch(StateTimeCheck time) {
        Gauge.builder("dlsms.state.ahead.seconds", time, StateTimeCheck::aheadSeconds)
                .register(registry);
    }

    void watch(Outbox outbox) {
        outbox("dlsms.outbox.entries", outbox, o -> o.size().entries());
        outbox("dlsms.outbox.bytes", outbox, o -> o.size().bytes());
        outbox("dlsms.outbox.complete.after", outbox, Outbox::completeAfter);
    }

    private void outbox(String name, Outbox outbox, ToDoubleFunction<Outbox> value) {
        Gauge.builder(name, outbox, value).strongReference(true).register(registry);
    }

    private void watchCounters(Node node) {
        counter("dlsms.node.turns", node, NodeCounters::turns);
        counter("dlsms.node.inputs", node, NodeCounters::inputs);
        counter("dlsms.log.syncs", node, NodeCounters::writes);
        counter("dlsms.log.entries.synced", node, NodeCounters::entriesWritten);
        counter("dlsms.state.entries.applied", node, NodeCounters::entriesApplied);
        counter("dlsms.node.messages.dropped", node, NodeCounters::messagesDropped);
    }

    private void watchUpkeep(Node node) {
        upkeep("dlsms.disk.sick", node, Upkeep::diskSick);
        upkeep("dlsms.node.loop.hangs", node, Upkeep::loopHangs);
        upkeep("dlsms.log.entries.compacted", node, Upkeep::entriesCompacted);
        upkeep("dlsms.raft.leader.changes", node, Upkeep::leaderChanges);
        upkeep("dlsms.snapshots.asked", node, Upkeep::snapshotsAsked);
        upkeep("dlsms.snapshots.sent", node, Upkeep::snapshotsSent);
        upkeep("dlsms.snapshots.installed", node, Upkeep::snapshotsInstalled);
    }

    private void upkeep(String name, Node node, ToDoubleFunction<Upkeep> value) {
        counter(name, node, counters -> value.applyAsDouble(counters.upkeep()));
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
        garbage.ifPresent(JvmGcMetrics::close);
        registry.close();
    }

    void watch(PresenceWatch presence) {
        Gauge.builder("dlsms.presence.suspended.areas", presence::suspendedAreas)
                .register(registry());
    }
}
