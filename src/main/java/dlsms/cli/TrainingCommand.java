package dlsms.cli;

import dlsms.client.ClientSettings;
import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.ExitCode;
import dlsms.server.NodeOption;
import dlsms.server.NodeProcess;
import dlsms.server.Server;
import dlsms.server.ServerConfig;
import dlsms.wire.v1.CreateMemberRequest;
import dlsms.wire.v1.DeleteMemberRequest;
import dlsms.wire.v1.ListBranchesRequest;
import dlsms.wire.v1.OperatorServiceGrpc;
import dlsms.wire.v1.PromoteMemberRequest;
import dlsms.wire.v1.SeatServiceGrpc;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Runs once during each build, so that the JVM records which classes a node needs and how its methods are used. Nodes
 * that start with this archive start faster. It runs three nodes under a {@link TrainingRush}, a fourth that joins
 * them, and a node that restarts. {@code bin/dlsms} is trained in a process of its own.
 */
@Command(hidden = true, description = "Runs a few nodes for a while, for a build to look on.")
final class TrainingCommand implements Callable<Integer> {

    private static final int FOUNDERS = 3;
    private static final int LATECOMER = FOUNDERS;
    private static final String LOG_ENTRIES_MAX = "400"; // so few that the latecomer needs a snapshot
    private static final int ROUNDS_MIN = 20; // of each caller
    private static final Duration RUSH = Duration.ofSeconds(8);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration PATIENCE_WITH_LATECOMER = Duration.ofSeconds(10);
    /** The installation of a package waits for the run, so it must end. */
    private static final int RUN_MINUTES_MAX = 10;

    private static final Duration LOOK_AGAIN = Duration.ofMillis(20);

    @Parameters(index = "0", paramLabel = "FOLDER", description = "for the nodes' data; it is made")
    private Path folder;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "the archive for the tool")
    private Path toolArchive;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private List<Integer> peerPorts = List.of();

    @Override
    public Integer call() throws Exception {
        Main.resolveNamesAnew();
        NodeProcess.expectSignals();
        CompletableFuture.delayedExecutor(RUN_MINUTES_MAX, TimeUnit.MINUTES).execute(TrainingCommand::endAtLimit);
        Main.nodeAlone().parseArgs("--id", id(0), "--data", data(0).toString());
        peerPorts = freePorts();
        run();
        return ExitCode.OK.number();
    }

    private static void endAtLimit() {
        System.err.println("the trial run took more than " + RUN_MINUTES_MAX + " minutes");
        Runtime.getRuntime().halt(ExitCode.UNEXPECTED.number());
    }

    private static List<Integer> freePorts() throws IOException {
        var ports = new ArrayList<Integer>();
        var taken = new ArrayList<ServerSocket>();
        try {
            for (int node = 0; node <= LATECOMER; node++) {
                var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                taken.add(socket);
                ports.add(socket.getLocalPort());
            }
        } finally {
            for (ServerSocket socket : taken) {
                socket.close();
            }
        }
        return ports;
    }

    private void run() throws Exception {
        // Each founder waits for the others.
        List<Server> servers = all(IntStream.range(0, FOUNDERS)
                .mapToObj(node -> threads.submit(() -> NodeProcess.start(config(node))))
                .toList());
        try {
            List<String> addresses =
                    servers.stream().map(TrainingCommand::grpcAddress).toList();
            String together = String.join(",", addresses);
            awaitToken();
            awaitSampleData(addresses.getFirst());

            Future<Integer> tool = threads.submit(() -> toolArchive == null ? 0 : trainTool(together));
            rush(servers);
            join(together);
            tool.get();
            servers.removeLast().close();
            servers.add(NodeProcess.start(config(FOUNDERS - 1))); // with data, as nodes mostly start
        } finally {
            servers.reversed().forEach(Server::close);
        }
    }

    /** Waits for all tasks, but not after one has failed: the others may wait for it for ever. */
    static <T> List<T> all(List<? extends Future<T>> running) throws Exception {
        while (running.stream().anyMatch(each -> each.state() == Future.State.RUNNING)) {
            for (Future<T> each : running) {
                if (each.state() == Future.State.FAILED) {
                    throw new IllegalStateException("a part of the trial run has failed", each.exceptionNow());
                }
            }
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
        }
        var results = new ArrayList<T>();
        for (Future<T> each : running) {
            results.add(each.get());
        }
        return results;
    }

    private ServerConfig config(int node) {
        String peers = String.join(
                ",",
                IntStream.range(0, Math.max(FOUNDERS, node + 1))
                        .mapToObj(this::peer)
                        .toList());
        return ServerConfig.read(
                Map.of(
                        NodeOption.ID,
                        id(node),
                        NodeOption.PEERS,
                        peers,
                        NodeOption.DATA,
                        data(node).toString(),
                        NodeOption.GRPC_PORT,
                        "0",
                        NodeOption.HTTP_PORT,
                        "0",
                        NodeOption.LOG_ENTRIES_MAX,
                        LOG_ENTRIES_MAX,
                        NodeOption.SAMPLE_DATA,
                        "true"),
                Map.of());
    }

    private String peer(int node) {
        return id(node) + "@" + address(node);
    }

    private String address(int node) {
        return "127.0.0.1:" + peerPorts.get(node);
    }

    private static String id(int node) {
        return "n" + (node + 1);
    }

    private Path data(int node) {
        return folder.resolve(id(node));
    }

    /** The tool has its own archive, because one that also contains the nodes' classes takes longer to open. */
    private int trainTool(String addresses) throws IOException, InterruptedException {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !option.startsWith("-XX:AOT"))
                .forEach(command::add);
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:AOTCacheOutput=" + toolArchive));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of(ToolTrainingCommand.NAME, addresses, data(0).toString()));
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }

    /** Adds a node with an empty disk, which receives a snapshot, is promoted to a voter and removed again. */
    private void join(String addresses) {
        var member = CreateMemberRequest.newBuilder().setId(id(LATECOMER)).setAddress(address(LATECOMER));
        try (LibraryClient client = client(addresses)) {
            client.call(OperatorServiceGrpc.getCreateMemberMethod(), member.build());
            Server latecomer = NodeProcess.start(config(LATECOMER));
            try {
                promote(client);
                client.call(
                        OperatorServiceGrpc.getDeleteMemberMethod(),
                        DeleteMemberRequest.newBuilder()
                                .setMember(id(LATECOMER))
                                .build());
            } finally {
                latecomer.close();
            }
        } catch (ClusterError e) {
            return; // on a busy machine it may fail: the rest is worth having
        }
    }

    private static void promote(LibraryClient client) {
        var request = PromoteMemberRequest.newBuilder().setMember(id(LATECOMER)).build();
        Instant until = Instant.now().plus(PATIENCE_WITH_LATECOMER);
        while (true) {
            try {
                client.call(OperatorServiceGrpc.getPromoteMemberMethod(), request);
                return;
            } catch (ClusterError e) {
                if (Instant.now().isAfter(until)) {
                    throw e;
                }
                LockSupport.parkNanos(LOOK_AGAIN.toNanos());
            }
        }
    }

    private LibraryClient client(String addresses) {
        var settings = ClientSettings.of(
                Stream.of(addresses.split(",")).map(NodeAddress::parse).toList());
        return new LibraryClient(settings.withToken(this::token).withTimeout(PATIENCE));
    }

    private Optional<String> token() {
        return new LocalNodes(List.of(folder)).newestToken();
    }

    /** Waits until the nodes have founded a cluster and written an operator token. */
    private void awaitToken() {
        while (token().isEmpty()) {
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
        }
    }

    private void awaitSampleData(String address) {
        try (LibraryClient client = client(address)) {
            while (client.call(SeatServiceGrpc.getListBranchesMethod(), ListBranchesRequest.getDefaultInstance())
                            .getBranchesCount()
                    == 0) {
                LockSupport.parkNanos(LOOK_AGAIN.toNanos());
            }
        }
    }

    private void rush(List<Server> servers) throws Exception {
        List<TrainingRush.Target> nodes = servers.stream()
                .map(server -> target(server, client(grpcAddress(server))))
                .toList();
        try {
            all(new TrainingRush(ROUNDS_MIN, RUSH)
                    .callers(nodes).stream().map(threads::submit).toList());
        } finally {
            nodes.forEach(node -> node.client().close());
        }
    }

    static TrainingRush.Target target(Server server, LibraryClient client) {
        String httpPort = server.readyLine().replaceFirst(".* http=[^ ]+:([0-9]+) .*", "$1");
        return new TrainingRush.Target(NodeAddress.parse(grpcAddress(server)), client, Integer.parseInt(httpPort));
    }

    static String grpcAddress(Server server) {
        return server.readyLine().replaceFirst(".* grpc=([^ ]+) .*", "$1");
    }
}
