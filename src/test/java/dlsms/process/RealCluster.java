package dlsms.process;

import static org.awaitility.Awaitility.await;

import dlsms.wire.library.GetStatusResponse;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of real node processes on loopback, with data under target/. Kills its processes on close and on JVM
 * shutdown. Not thread-safe, but the clients that it returns are.
 */
public final class RealCluster implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final Path folder;
    private final List<String> options;
    private final List<RealNode> nodes;
    private final List<NodeClient> clients = new ArrayList<>();
    private final Map<String, NodeClient> operators = new TreeMap<>();
    private final Thread hook = new Thread(this::shutDown, "end-nodes");
    private volatile boolean isShuttingDown;
    private volatile Duration agreementTimeout = Duration.ofSeconds(60);

    private RealCluster(Path folder, List<String> options, List<RealNode> nodes) {
        this.folder = folder;
        this.options = options;
        this.nodes = new CopyOnWriteArrayList<>(nodes);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Starts {@code size} nodes named n1, n2, … with {@code options} and waits until all serve. */
    public static RealCluster start(String name, int size, List<String> options) {
        return prepare(name, size, options).startAll();
    }

    /** Starts all nodes and waits until they serve. Closes the cluster on failure. */
    public RealCluster startAll() {
        try {
            nodes.forEach(RealNode::launch);
            nodes.forEach(RealNode::awaitReady);
            awaitLeader();
            if (options.contains("--sample-data")) {
                operator(nodes.getFirst()).awaitSampleData();
            }
            return this;
        } catch (RuntimeException e) {
            System.err.println(tailOfLogs());
            close();
            throw e;
        }
    }

    /** Sets how long to wait for a leader, a token or the same state. */
    void setAgreementTimeout(Duration timeout) {
        agreementTimeout = timeout;
    }

    /** Starts the stopped nodes and waits until they serve. */
    void launchStopped() {
        if (isShuttingDown) {
            throw new IllegalStateException("the JVM is shutting down, and nothing would stop new nodes");
        }
        var missing = nodes.stream().filter(node -> !node.isRunning()).toList();
        missing.forEach(RealNode::launch);
        missing.forEach(RealNode::awaitReady);
    }

    /** Creates a cluster like {@link #start}, without starting its nodes. */
    public static RealCluster prepare(String name, int size, List<String> options) {
        var folder = newFolder(name);
        return prepare(folder, Collections.nCopies(size, NodeEnvironment.onLoopback(folder)), options);
    }

    /**
     * Creates a cluster with one node for each place, without starting the nodes.
     *
     * @param folder the folder that is reported if a test fails
     */
    public static RealCluster prepare(Path folder, List<NodeEnvironment> places, List<String> options) {
        var plans = IntStream.range(0, places.size())
                .mapToObj(i -> plan("n" + (i + 1), places.get(i)))
                .toList();
        var peers = plans.stream().map(RealNode.NodePlan::peer).collect(Collectors.joining(","));
        var nodes = plans.stream()
                .map(plan -> new RealNode(plan.withScript(peers, options)))
                .toList();
        return new RealCluster(folder, options, nodes);
    }

    /**
     * Creates a cluster of the given nodes, without starting them.
     *
     * @param sampleData whether the nodes create sample data
     */
    public static RealCluster of(Path folder, List<RealNode> nodes, boolean sampleData) {
        return new RealCluster(folder, sampleData ? List.of("--sample-data") : List.of(), nodes);
    }

    private static RealNode.NodePlan plan(String id, NodeEnvironment place) {
        var ports = FreePorts.take(3);
        return new RealNode.NodePlan(
                id, place, new RealNode.Ports(ports.get(0), ports.get(1), ports.get(2)), List.of());
    }

    /** Creates a further node, which is neither started nor a member yet. */
    synchronized RealNode add(String id) {
        var plan = plan(id, nodes.getFirst().plan().place());
        nodes.add(new RealNode(plan.withScript(nodes.getFirst().plan().peer() + "," + plan.peer(), options)));
        return nodes.getLast();
    }

    /** Stops a node permanently and replaces it with a node with a new id, which is not started yet. */
    public synchronized RealNode replace(RealNode old, String id) {
        return replace(old, plan(id, old.plan().place()));
    }

    /**
     * Stops a node and deletes its data. Returns it unstarted and configured with the current peers, because all its
     * original peers may have been replaced.
     */
    public synchronized RealNode wipe(RealNode old) {
        var emptied = replace(old, old.plan());
        deleteContents(emptied.data());
        return emptied;
    }

    /** Switches a stopped node to the version in another checkout, keeping its data. Does not start the node. */
    public synchronized RealNode switchVersion(RealNode old, Path home) {
        var other = new RealNode(old.plan().from(home));
        nodes.set(nodes.indexOf(old), other);
        return other;
    }

    private RealNode replace(RealNode old, RealNode.NodePlan plan) {
        old.kill();
        var peers = nodesExcept(old).stream().map(node -> node.plan().peer()).collect(Collectors.joining(","));
        var replacement = new RealNode(plan.withScript(peers + "," + plan.peer(), options));
        nodes.set(nodes.indexOf(old), replacement);
        return replacement;
    }

    /** Creates a folder under target/process. */
    public static Path newFolder(String name) {
        try {
            var parent = Files.createDirectories(Path.of("target", "process").toAbsolutePath());
            return Files.createTempDirectory(parent, name + "-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<RealNode> nodes() {
        return nodes;
    }

    public List<RealNode> nodesExcept(RealNode excluded) {
        return nodes.stream().filter(node -> node != excluded).toList();
    }

    /** Returns the node with the given zero-based index. */
    public RealNode node(int number) {
        return nodes.get(number);
    }

    /** Returns a cached operator client for the node. The cluster closes the client. */
    public synchronized NodeClient operator(RealNode node) {
        return operators.computeIfAbsent(
                node.id(), id -> track(NodeClient.of(node.host(), node.grpcPort(), Optional.of(operatorToken()))));
    }

    /** Returns an operator client for each node. */
    public List<NodeClient> operators() {
        return nodes.stream().map(this::operator).toList();
    }

    /** Returns a client that sends the given token, if any. The cluster closes the client. */
    public synchronized NodeClient client(RealNode node, Optional<String> token) {
        return track(NodeClient.of(node.host(), node.grpcPort(), token));
    }

    private NodeClient track(NodeClient client) {
        clients.add(client);
        return client;
    }

    /** Returns an operator token that a node has written. It is valid on all nodes. */
    public String operatorToken() {
        return await("an operator's token")
                .atMost(agreementTimeout)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> nodes.stream()
                                .map(RealCluster::readToken)
                                .flatMap(Optional::stream)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static Optional<String> readToken(RealNode node) {
        try {
            var file = node.operatorTokenFile();
            return Files.exists(file)
                    ? Optional.of(Files.readString(file).strip()).filter(text -> !text.isEmpty())
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Waits until one of the running nodes leads and the other running ones follow it. */
    public RealNode awaitLeader() {
        var running = running();
        return await("all agree on a leader")
                .atMost(agreementTimeout)
                .pollInterval(POLL_INTERVAL)
                .until(() -> agreedLeader(running), Optional::isPresent)
                .orElseThrow();
    }

    private List<RealNode> running() {
        return nodes.stream().filter(RealNode::isRunning).toList();
    }

    // Returns the leader that all running nodes name. It must be running, as followers briefly name a dead leader.
    private Optional<RealNode> agreedLeader(List<RealNode> running) {
        var leaders = statuses(running).stream()
                .map(view -> view.map(GetStatusResponse::getLeaderId).orElse(""))
                .collect(Collectors.toSet());
        return running.stream()
                .filter(node -> leaders.equals(Set.of(node.id())))
                .findFirst();
    }

    private List<Optional<GetStatusResponse>> statuses(List<RealNode> running) {
        return running.stream()
                .map(node -> tryStatus(operator(node), NodeClient::status))
                .toList();
    }

    private static Optional<GetStatusResponse> tryStatus(
            NodeClient operator, Function<NodeClient, GetStatusResponse> question) {
        try {
            operator.reconnect();
            return Optional.of(question.apply(operator));
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    /**
     * Waits until there is a leader and all running nodes have applied the same complete log. Returns each node's
     * status and state hash at the same applied index.
     */
    public List<GetStatusResponse> awaitSameState() {
        var running = running();
        awaitLeader();
        return await("all have applied the same log")
                .atMost(agreementTimeout)
                .pollInterval(POLL_INTERVAL)
                .until(() -> sameState(running), Optional::isPresent)
                .orElseThrow();
    }

    // Compares the state hashes only once the applied indexes match, because hashing a large state is slow. A new entry
    // may arrive between the two steps. The leader is asked last: it sends no heartbeats while it hashes, and the
    // election that may follow adds an entry.
    private Optional<List<GetStatusResponse>> sameState(List<RealNode> running) {
        var views = statuses(running);
        if (!haveSameLog(views)) {
            return Optional.empty();
        }
        String leader = views.getFirst().orElseThrow().getLeaderId();
        Map<RealNode, Optional<GetStatusResponse>> answers = new HashMap<>();
        running.stream()
                .sorted(Comparator.comparing(node -> node.id().equals(leader)))
                .forEachOrdered(node -> answers.put(node, tryStatus(operator(node), NodeClient::statusWithStateHash)));
        var hashed = running.stream().map(answers::get).toList();
        return haveSameLog(hashed)
                ? Optional.of(hashed.stream().map(Optional::orElseThrow).toList())
                : Optional.empty();
    }

    private static boolean haveSameLog(List<Optional<GetStatusResponse>> views) {
        return views.stream()
                        .allMatch(view -> view.map(v -> v.getAppliedIndex() == v.getLastIndex())
                                .orElse(false))
                && views.stream()
                                .map(Optional::orElseThrow)
                                .map(view -> view.getAppliedIndex() + " " + view.getLogHash())
                                .distinct()
                                .count()
                        == 1;
    }

    /** Returns the end of each node's stderr, for printing when a test fails. */
    public String tailOfLogs() {
        return nodes.stream()
                .map(node -> "---- " + node.id() + " (stderr, last lines; all of it in " + folder + ")\n"
                        + node.tailOfLog(40))
                .collect(Collectors.joining("\n"));
    }

    private void shutDown() {
        isShuttingDown = true;
        killAll();
    }

    private void killAll() {
        nodes.forEach(RealNode::kill);
    }

    /** Kills all nodes and deletes their data, but keeps their output. */
    @Override
    public synchronized void close() {
        clients.forEach(NodeClient::close);
        clients.clear();
        killAll();
        nodes.forEach(node -> deleteContents(node.data()));
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down, so the hook has run or is running.
        }
    }

    /** Deletes the contents of a folder. The folder itself stays, because it may be a mount point. */
    public static void deleteContents(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (!file.equals(folder)) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
