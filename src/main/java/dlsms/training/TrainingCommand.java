package dlsms.training;

import dlsms.client.ClientSettings;
import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.NodeProcess;
import dlsms.server.Server;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.server.exit.ExitCode;
import dlsms.server.folder.OperatorToken;
import dlsms.threads.Threads;
import dlsms.wire.v1.CreateMemberRequest;
import dlsms.wire.v1.DeleteMemberRequest;
import dlsms.wire.v1.ListBranchesRequest;
import dlsms.wire.v1.OperatorServiceGrpc;
import dlsms.wire.v1.PromoteMemberRequest;
import dlsms.wire.v1.SeatServiceGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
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
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The JVM training run. It runs once per build and records, in an AOT cache, which classes a node needs and how their
 * methods are used. Nodes start faster with this cache.
 *
 * <p>The run puts three nodes under load with a {@link TrainingLoad}, adds a fourth node, and restarts one node. {@code
 * bin/dlsms} is trained in a separate process.
 */
@Command(hidden = true, description = "Runs a few nodes for a while, as a training run for the build.")
public final class TrainingCommand implements Callable<Integer> {

    public static final String NAME = "training";

    private static final int INITIAL_NODE_COUNT = 3;
    private static final int JOINING_NODE_INDEX = INITIAL_NODE_COUNT;
    private static final String LOG_ENTRIES_MAX = "400"; // so that the fourth node needs a snapshot
    private static final int ATTEMPTS_PER_CALLER_MIN = 20; // per caller
    private static final Duration LOAD_DURATION = Duration.ofSeconds(8);
    private static final Duration CLIENT_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration PROMOTION_TIMEOUT = Duration.ofSeconds(10);
    /** The time limit of the training run. Package installation waits for the run, so it must not hang. */
    private static final int RUN_MINUTES_MAX = 10;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    @Parameters(index = "0", paramLabel = "FOLDER", description = "folder to create for the nodes' data")
    private Path folder;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "the archive for the command-line tool")
    private Path toolArchive;

    private final Class<?> mainClass;
    private final Runnable prepareProcess;
    private final Supplier<CommandLine> nodeCommandLine;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Threads.named("training").factory());
    private List<Integer> peerPorts = List.of();

    /** The arguments are the parts of the program's start that the cache must cover. */
    public TrainingCommand(Class<?> mainClass, Runnable prepareProcess, Supplier<CommandLine> nodeCommandLine) {
        this.mainClass = mainClass;
        this.prepareProcess = prepareProcess;
        this.nodeCommandLine = nodeCommandLine;
    }

    @Override
    public Integer call() throws Exception {
        prepareProcess.run();
        CompletableFuture.delayedExecutor(RUN_MINUTES_MAX, TimeUnit.MINUTES).execute(TrainingCommand::haltOnTimeout);
        nodeCommandLine
                .get()
                .parseArgs("--id", nodeId(0), "--data", dataFolder(0).toString());
        peerPorts = findFreePorts();
        run();
        return ExitCode.OK.number();
    }

    private static void haltOnTimeout() {
        System.err.println("the trial run took more than " + RUN_MINUTES_MAX + " minutes");
        Runtime.getRuntime().halt(ExitCode.UNEXPECTED.number());
    }

    private static List<Integer> findFreePorts() throws IOException {
        var ports = new ArrayList<Integer>();
        var sockets = new ArrayList<ServerSocket>();
        try {
            for (int node = 0; node <= JOINING_NODE_INDEX; node++) {
                var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                sockets.add(socket);
                ports.add(socket.getLocalPort());
            }
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
        return ports;
    }

    private void run() throws Exception {
        // Start the founding nodes in parallel, because each waits for the others.
        List<Server> servers = awaitAll(IntStream.range(0, INITIAL_NODE_COUNT)
                .mapToObj(node -> threads.submit(() -> NodeProcess.start(config(node))))
                .toList());
        try {
            List<String> addresses =
                    servers.stream().map(TrainingCommand::grpcAddress).toList();
            String allAddresses = String.join(",", addresses);
            awaitToken();
            awaitSampleData(addresses.getFirst());

            Future<Integer> tool = threads.submit(() -> toolArchive == null ? 0 : trainTool(allAddresses));
            runLoad(servers);
            addAndRemoveNode(allAddresses);
            tool.get();
            servers.removeLast().close();
            servers.add(NodeProcess.start(config(INITIAL_NODE_COUNT - 1))); // restart with data, the usual case
        } finally {
            servers.reversed().forEach(Server::close);
        }
    }

    /**
     * Waits for all tasks and returns their results. Throws as soon as one task fails, because the remaining tasks
     * might wait for it forever.
     */
    static <T> List<T> awaitAll(List<? extends Future<T>> tasks) throws Exception {
        while (tasks.stream().anyMatch(each -> each.state() == Future.State.RUNNING)) {
            for (Future<T> each : tasks) {
                if (each.state() == Future.State.FAILED) {
                    throw new IllegalStateException("a part of the trial run has failed", each.exceptionNow());
                }
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        var results = new ArrayList<T>();
        for (Future<T> each : tasks) {
            results.add(each.get());
        }
        return results;
    }

    private ServerConfig config(int node) {
        String peers = String.join(
                ",",
                IntStream.range(0, Math.max(INITIAL_NODE_COUNT, node + 1))
                        .mapToObj(this::peer)
                        .toList());
        return ServerConfig.read(
                Map.of(
                        NodeOption.ID,
                        nodeId(node),
                        NodeOption.PEERS,
                        peers,
                        NodeOption.DATA,
                        dataFolder(node).toString(),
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
        return nodeId(node) + "@" + address(node);
    }

    private String address(int node) {
        return "127.0.0.1:" + peerPorts.get(node);
    }

    private static String nodeId(int node) {
        return "n" + (node + 1);
    }

    private Path dataFolder(int node) {
        return folder.resolve(nodeId(node));
    }

    /**
     * Creates a separate AOT cache for {@code bin/dlsms}, because a cache that also contains the nodes' classes takes
     * longer to open.
     */
    private int trainTool(String addresses) throws IOException, InterruptedException {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !option.startsWith("-XX:AOT"))
                .forEach(command::add);
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:AOTCacheOutput=" + toolArchive));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass.getName()));
        command.addAll(
                List.of(ToolTrainingCommand.NAME, addresses, dataFolder(0).toString()));
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }

    /** Adds an empty node, which receives a snapshot, is promoted to voter and is then removed. */
    private void addAndRemoveNode(String addresses) {
        var member = CreateMemberRequest.newBuilder()
                .setId(nodeId(JOINING_NODE_INDEX))
                .setAddress(address(JOINING_NODE_INDEX));
        try (LibraryClient client = openClient(addresses)) {
            client.call(OperatorServiceGrpc.getCreateMemberMethod(), member.build());
            Server joiningNode = NodeProcess.start(config(JOINING_NODE_INDEX));
            try {
                promote(client);
                client.call(
                        OperatorServiceGrpc.getDeleteMemberMethod(),
                        DeleteMemberRequest.newBuilder()
                                .setMember(nodeId(JOINING_NODE_INDEX))
                                .build());
            } finally {
                joiningNode.close();
            }
        } catch (ClusterError e) {
            return; // joining may fail on a busy machine; the rest of the training is still useful
        }
    }

    private static void promote(LibraryClient client) {
        var request = PromoteMemberRequest.newBuilder()
                .setMember(nodeId(JOINING_NODE_INDEX))
                .build();
        Instant until = Instant.now().plus(PROMOTION_TIMEOUT);
        while (true) {
            try {
                client.call(OperatorServiceGrpc.getPromoteMemberMethod(), request);
                return;
            } catch (ClusterError e) {
                if (Instant.now().isAfter(until)) {
                    throw e;
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    private LibraryClient openClient(String addresses) {
        var settings = ClientSettings.of(
                Stream.of(addresses.split(",")).map(NodeAddress::parse).toList());
        return new LibraryClient(settings.withToken(this::token).withTimeout(CLIENT_TIMEOUT));
    }

    private Optional<String> token() {
        return readToken(dataFolder(0));
    }

    /** Returns a node's operator token, or empty until the node has written it. */
    static Optional<String> readToken(Path dataFolder) {
        try {
            return Optional.of(Files.readString(dataFolder.resolve(OperatorToken.FILE_NAME))
                    .strip());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the nodes have founded a cluster and written an operator token. */
    private void awaitToken() {
        while (token().isEmpty()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private void awaitSampleData(String address) {
        try (LibraryClient client = openClient(address)) {
            while (client.call(SeatServiceGrpc.getListBranchesMethod(), ListBranchesRequest.getDefaultInstance())
                            .getBranchesCount()
                    == 0) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    private void runLoad(List<Server> servers) throws Exception {
        List<TrainingLoad.Target> nodes = servers.stream()
                .map(server -> target(server, openClient(grpcAddress(server))))
                .toList();
        try {
            awaitAll(new TrainingLoad(ATTEMPTS_PER_CALLER_MIN, LOAD_DURATION)
                    .createCallers(nodes).stream().map(threads::submit).toList());
        } finally {
            nodes.forEach(node -> node.client().close());
        }
    }

    static TrainingLoad.Target target(Server server, LibraryClient client) {
        String httpPort = server.readyLine().replaceFirst(".* http=[^ ]+:([0-9]+) .*", "$1");
        return new TrainingLoad.Target(NodeAddress.parse(grpcAddress(server)), client, Integer.parseInt(httpPort));
    }

    static String grpcAddress(Server server) {
        return server.readyLine().replaceFirst(".* grpc=([^ ]+) .*", "$1");
    }
}
