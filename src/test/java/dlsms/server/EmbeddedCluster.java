package dlsms.server;

import static org.awaitility.Awaitility.await;

import dlsms.cli.EmbeddedTool;
import dlsms.process.FreePorts;
import dlsms.process.NodeClient;
import dlsms.process.Tool;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Nodes with sample data, by default five, inside the test's JVM, with real sockets and disks. They share loaded
 * classes and compiled code, so they are much cheaper than processes, but they can't be killed.
 */
public final class EmbeddedCluster implements AutoCloseable {
    private static final int SIZE = 5;
    private static final Pattern LEADER = Pattern.compile("(?m)^n([1-9]) +\\S+ +leader ");

    private final Path folder;
    private final List<Member> members;
    private final Map<String, Server> servers = new ConcurrentSkipListMap<>();

    /** A node's name and its ports on loopback. */
    public record Member(String id, int grpcPort, int httpPort, int peerPort) {
        private static Member onFreePorts(String id) {
            var ports = FreePorts.take(3);
            return new Member(id, ports.get(0), ports.get(1), ports.get(2));
        }

        public String grpcAddress() {
            return "127.0.0.1:" + grpcPort;
        }
    }

    /**
     * Starts the nodes and waits until they serve the sample data.
     *
     * @param options additional options for every node
     */
    public EmbeddedCluster(Path folder, Map<NodeOption, String> options) {
        this(folder, id -> options);
    }

    /** @param options returns the additional options of the node with the given name */
    public EmbeddedCluster(Path folder, Function<String, Map<NodeOption, String>> options) {
        this(folder, SIZE, options);
    }

    /** Starts {@code size} nodes, named n1, n2 and so on. */
    public EmbeddedCluster(Path folder, int size, Function<String, Map<NodeOption, String>> options) {
        this.folder = folder;
        this.members = IntStream.rangeClosed(1, size)
                .mapToObj(number -> Member.onFreePorts("n" + number))
                .toList();
        try {
            // The founding nodes wait for each other, so they must start concurrently.
            var starts = members.stream()
                    .map(member -> CompletableFuture.runAsync(
                            () -> start(member, options.apply(member.id())), Thread.ofPlatform()::start));
            CompletableFuture.allOf(starts.toArray(CompletableFuture<?>[]::new)).join();
            try (var client = NodeClient.of("127.0.0.1", members.getFirst().grpcPort(), Optional.empty())) {
                client.awaitSampleData();
            }
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void start(Member member, Map<NodeOption, String> more) {
        create(member, more).awaitReady();
    }

    private Server create(Member member, Map<NodeOption, String> more) {
        var peers = members.stream()
                .map(each -> each.id() + "@127.0.0.1:" + each.peerPort())
                .collect(Collectors.joining(","));
        var options = new TreeMap<>(more);
        options.put(NodeOption.ID, member.id());
        options.put(NodeOption.DATA, folder.resolve(member.id()).toString());
        options.put(NodeOption.GRPC_PORT, Integer.toString(member.grpcPort()));
        options.put(NodeOption.HTTP_PORT, Integer.toString(member.httpPort()));
        options.put(NodeOption.PEERS, peers);
        options.put(NodeOption.SAMPLE_DATA, "true");
        var server = new Server(ServerConfig.read(options, Map.of()));
        servers.put(member.id(), server);
        return server;
    }

    public List<Member> members() {
        return members;
    }

    public void stop(String id) {
        servers.remove(id).close();
    }

    /** Starts a stopped node again, with an empty data folder. It doesn't wait until the node is ready. */
    public void startEmpty(String id) throws IOException {
        Files.move(folder.resolve(id), folder.resolve(id + "-lost"));
        create(
                members.stream()
                        .filter(member -> member.id().equals(id))
                        .findFirst()
                        .orElseThrow(),
                Map.of());
    }

    /** Returns an operator's token that all nodes accept. */
    public String operatorToken() {
        Path file = folder.resolve(members.getFirst().id()).resolve("operator-token");
        return await("an operator's token")
                .ignoreExceptions()
                .until(() -> Files.readString(file).strip(), token -> !token.isEmpty());
    }

    /** Runs a command of {@code bin/dlsms} as the operator. It calls all nodes, unless the words name some. */
    public Tool.Result dlsms(String... words) {
        var all = new ArrayList<>(List.of(words));
        if (!all.contains("--nodes")) {
            all.add("--nodes");
            all.add(members.stream().map(Member::grpcAddress).collect(Collectors.joining(",")));
        }
        all.addAll(List.of("--data", folder.resolve(members.getFirst().id()).toString()));
        return EmbeddedTool.run(all);
    }

    /** Waits until a node leads, and returns it. */
    public Member leader() {
        var leader = await("a leader")
                .pollDelay(Duration.ZERO)
                .until(() -> LEADER.matcher(dlsms("status").output()), Matcher::find);
        return members.get(Integer.parseInt(leader.group(1)) - 1);
    }

    @Override
    public void close() {
        servers.values().forEach(Server::close);
    }
}
