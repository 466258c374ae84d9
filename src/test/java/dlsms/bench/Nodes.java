package dlsms.bench;

import dlsms.bench.Connections.Route;
import dlsms.front.Nginx;
import dlsms.process.PastVersion;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.wire.library.GetStatusRequest;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.OperatorServiceGrpc;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The DL-SMS nodes under measurement: five that this class starts, or an existing cluster. Not thread-safe. */
final class Nodes implements SystemUnderTest {
    static final Metadata.Key<String> AUTHORIZATION = ascii("authorization");
    static final Metadata.Key<String> CONSISTENCY = ascii("x-dlsms-consistency");

    static final String NAME = "dlsms";

    private static final int SIZE = 5;
    private static final int DEADLINE_SECONDS = 20;
    private static final double MILLIS_PER_SECOND = 1e3;
    private static final double NANOS_PER_SECOND = 1e9;

    private final String name;
    private final Connections connections;
    private List<Endpoint> endpoints;
    private final String token;
    private final Optional<RealCluster> ownCluster;
    private Optional<Nginx> nginx = Optional.empty();

    /**
     * @param grpc the HOST:PORT of the public port
     * @param http the HOST:PORT of the metrics, if known
     */
    record Endpoint(String grpc, Optional<String> http, OptionalLong pid) {}

    private Nodes(
            String name, Connections connections, List<Endpoint> places, String token, Optional<RealCluster> own) {
        this.name = name;
        this.connections = connections;
        this.endpoints = places;
        this.token = token;
        this.ownCluster = own;
    }

    /**
     * Starts five nodes and waits until they serve.
     *
     * @param options the options for each node
     */
    static Nodes start(Connections connections, List<String> options) {
        return of(NAME, connections, RealCluster.start("bench", SIZE, withRegistration(options)));
    }

    /** Starts nodes without options, under another name. */
    static Nodes startPlain(Connections connections) {
        return of(NAME + " plain", connections, RealCluster.start("bench", SIZE, withRegistration(List.of())));
    }

    /** Starts five nodes of another commit, which is built on first use. */
    static Nodes start(Connections connections, List<String> options, PastVersion version) {
        var home = version.trainedHome();
        var cluster = RealCluster.prepare("bench", SIZE, withRegistration(options));
        cluster.nodes().forEach(node -> cluster.switchVersion(node, home));
        return of(NAME + " " + version.commit().substring(0, 7), connections, cluster.startAll());
    }

    /** {@link BenchLibrary} registers its accounts. This option allows that in every release. */
    private static List<String> withRegistration(List<String> options) {
        return Stream.concat(Stream.of("--allow-unauthenticated"), options.stream())
                .toList();
    }

    private static Nodes of(String name, Connections connections, RealCluster cluster) {
        try {
            var places = cluster.nodes().stream().map(Nodes::endpoint).toList();
            return new Nodes(name, connections, places, cluster.operatorToken(), Optional.of(cluster));
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private static Endpoint endpoint(RealNode node) {
        var http = node.outLines().stream()
                .filter(line -> line.startsWith("READY"))
                .map(line -> line.replaceFirst(".* http=([^ ]*).*", "$1"))
                .findFirst();
        return new Endpoint("127.0.0.1:" + node.grpcPort(), http, OptionalLong.of(node.pid()));
    }

    /**
     * @param http one HTTP address for each gRPC address, or none
     * @param token an operator token
     */
    static Nodes running(Connections connections, List<String> grpc, List<String> http, String token) {
        var places = new ArrayList<Endpoint>();
        for (int i = 0; i < grpc.size(); i++) {
            var address = grpc.get(i);
            boolean here = address.startsWith("127.") || address.startsWith("localhost:");
            places.add(new Endpoint(
                    address,
                    i < http.size() ? Optional.of(http.get(i)) : Optional.empty(),
                    here ? Sockets.listener(port(address)) : OptionalLong.empty()));
        }
        return new Nodes(NAME, connections, List.copyOf(places), token, Optional.empty());
    }

    @Override
    public boolean usesJit() {
        return true;
    }

    /** Restarts all nodes that this class started, keeping their data, and waits for a leader. */
    void restart() {
        RealCluster cluster = ownCluster.orElseThrow();
        cluster.nodes().forEach(RealNode::terminate);
        endpoints = cluster.startAll().nodes().stream().map(Nodes::endpoint).toList();
    }

    /**
     * Lowers the nodes' CPU priority below that of the load generator.
     *
     * @param niceness the nice value; 0 changes nothing
     */
    void renice(int niceness) {
        if (niceness == 0) {
            return;
        }
        endpoints.forEach(place -> place.pid().ifPresent(pid -> ProcFs.renice(pid, niceness)));
    }

    /** @param through "all", "leader", "follower", "nginx" (started in front of the nodes) or a proxy's HOST:PORT */
    Route route(String through, int atLeast) {
        return switch (through) {
            case "all" ->
                connections.route(endpoints.stream().map(Endpoint::grpc).toList(), atLeast);
            case "leader" -> connections.route(List.of(findAddress(status -> isLeader(status))), atLeast);
            case "follower" -> connections.route(List.of(findAddress(status -> !isLeader(status))), atLeast);
            case "nginx" -> connections.route(List.of("127.0.0.1:" + nginx().grpcPort()), atLeast);
            default -> connections.route(List.of(through), atLeast);
        };
    }

    private Nginx nginx() {
        if (nginx.isEmpty()) {
            if (!Nginx.isThere()) {
                throw new IllegalStateException("nginx is not installed");
            }
            nginx = Optional.of(Nginx.start(endpoints.stream()
                    .map(place -> new Nginx.Ports(
                            port(place.grpc()), port(place.http().orElseThrow())))
                    .toList()));
        }
        return nginx.orElseThrow();
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    private String findAddress(Predicate<GetStatusResponse> wanted) {
        return endpoints.stream()
                .filter(place -> wanted.test(status(place)))
                .map(Endpoint::grpc)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("there is no such node"));
    }

    /** The HTTP address and process id of the first node, and an operator token. */
    record HttpTarget(InetSocketAddress http, long pid, String token) {}

    HttpTarget first() {
        String http = endpoints.getFirst().http().orElseThrow();
        return new HttpTarget(
                new InetSocketAddress("127.0.0.1", port(http)),
                endpoints.getFirst().pid().orElse(0),
                token);
    }

    /** Returns the headers for each call: an operator token and, if requested, the header for stale reads. */
    Metadata headers(boolean stale) {
        var headers = new Metadata();
        headers.put(AUTHORIZATION, "Bearer " + token);
        if (stale) {
            headers.put(CONSISTENCY, "stale");
        }
        return headers;
    }

    private static Metadata.Key<String> ascii(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<Sample> samples() {
        var sent = Sockets.sentBytes();
        return endpoints.stream()
                .map(place -> sample(
                        place,
                        place.pid().isPresent() ? sent.getOrDefault(place.pid().getAsLong(), Double.NaN) : Double.NaN))
                .toList();
    }

    // Samples a node, preferring its metrics, because a call to the public port would queue behind the load.
    private Sample sample(Endpoint place, double sentBytes) {
        return place.http()
                .flatMap(MetricsPage::of)
                .map(page -> sample(place, page, sentBytes))
                .orElseGet(() -> sampleFromStatus(place, sentBytes));
    }

    private static Sample sample(Endpoint place, MetricsPage page, double sentBytes) {
        return new Sample(
                place.grpc(),
                page.sum("dlsms_raft_leads") == 1,
                place.pid().isPresent()
                        ? ProcFs.cpuSeconds(place.pid().getAsLong())
                        : page.sum("process_cpu_time_ns_total") / NANOS_PER_SECOND,
                rssBytes(place),
                sentBytes,
                page.sum("dlsms_log_syncs_total"),
                page.sum("dlsms_log_entries_synced_total"),
                page.sum("jvm_gc_pause_seconds_sum"),
                threadSeconds(place));
    }

    // Samples a node through its public port. If it is overloaded, the sample has only the remaining figures.
    private Sample sampleFromStatus(Endpoint place, double sentBytes) {
        try {
            var status = status(place);
            return new Sample(
                    place.grpc(),
                    isLeader(status),
                    status.getCpuMillis() / MILLIS_PER_SECOND,
                    rssBytes(place),
                    sentBytes,
                    status.getSyncs(),
                    status.getSyncedEntries(),
                    Double.NaN,
                    threadSeconds(place));
        } catch (StatusRuntimeException e) {
            return Sample.unknown(place.grpc());
        }
    }

    private static double rssBytes(Endpoint place) {
        return place.pid().isPresent() ? ProcFs.rssBytes(place.pid().getAsLong()) : Double.NaN;
    }

    private static SortedMap<String, Double> threadSeconds(Endpoint place) {
        return place.pid().isPresent() ? ProcFs.threadSeconds(place.pid().getAsLong()) : new TreeMap<>();
    }

    private static boolean isLeader(GetStatusResponse status) {
        return status.getNodeId().equals(status.getLeaderId());
    }

    private GetStatusResponse status(Endpoint place) {
        return OperatorServiceGrpc.newBlockingStub(connections.dedicatedChannel(place.grpc()))
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers(false)))
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                .getStatus(GetStatusRequest.getDefaultInstance());
    }

    @Override
    public void close() {
        nginx.ifPresent(Nginx::close);
        ownCluster.ifPresent(RealCluster::close);
    }
}
