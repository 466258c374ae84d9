package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.client.ClientSettings;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.process.FreePorts;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.server.folder.OperatorToken;
import dlsms.tier.Tier;
import dlsms.wire.library.AuthServiceGrpc;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.LoginRequest;
import dlsms.wire.library.VerifyRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rotates the token secret with a rolling restart of three nodes, as in the runbook. No user may be signed out. */
@Tier.Release
class TokenRotationTest {

    private static final Duration WITHIN = Duration.ofSeconds(120);
    private static final String FRESH = "a secret that somebody made at last";

    @TempDir
    private Path folder;

    private final List<Integer> grpcPorts = FreePorts.take(3);
    private final List<Integer> peerPorts = FreePorts.take(3);
    private final List<Server> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(Server::close);
    }

    @Test
    void switchFromTheClusterSecretToASecretFileKeepsUsersSignedIn() {
        startAll("cluster\n");
        List<String> tokens = new ArrayList<>();
        for (String secrets : List.of("cluster\n" + FRESH, FRESH + "\ncluster", FRESH)) {
            for (int node = 0; node < 3; node++) {
                tokens.add(login(node));
                servers.get(node).close();
                servers.set(node, server(node, secrets));
                tokens.add(login(node));
                assertThatAllTake(tokens.subList(tokens.size() - 2, tokens.size()));
            }
        }
        assertThat(verifies(0, tokens.getFirst()))
                .as("of the cluster's own secret")
                .isFalse();
        await().atMost(WITHIN)
                .until(() -> IntStream.range(0, 3).allMatch(node -> status(node).getTokenSecretsDifferCount() == 0));

        servers.getLast().close();
        servers.set(2, server(2, "another one, by mistake, on this node"));
        login(2);
        await("the others say so, and it does").atMost(WITHIN).until(() -> {
            String leader = status(2).getLeaderId();
            return leader.equals("n3")
                    ? status(0).getTokenSecretsDifferList().contains("n3")
                    : status(2).getTokenSecretsDifferList().contains(leader);
        });
    }

    /** Starts all nodes and fails as soon as one fails, because founding nodes would wait for it forever. */
    private void startAll(String secrets) {
        var failed = new CompletableFuture<Server>();
        var starting = IntStream.range(0, 3)
                .mapToObj(node -> CompletableFuture.supplyAsync(
                        () -> server(node, secrets),
                        task -> Thread.ofPlatform().daemon().start(task)))
                .toList();
        starting.forEach(each -> each.exceptionally(why -> {
            failed.completeExceptionally(why);
            return null;
        }));
        starting.forEach(each ->
                servers.add((Server) CompletableFuture.anyOf(each, failed).join()));
    }

    private void assertThatAllTake(List<String> tokens) {
        for (String token : tokens) {
            for (int node = 0; node < 3; node++) {
                assertThat(verifies(node, token)).as("n%d takes it", node + 1).isTrue();
            }
        }
    }

    private String login(int node) {
        var request = LoginRequest.newBuilder()
                .setStudentId("S2021010")
                .setPassword("password123")
                .build();
        try (var client = client(node)) {
            return await().atMost(WITHIN)
                    .ignoreExceptions()
                    .until(
                            () -> client.call(AuthServiceGrpc.getLoginMethod(), request)
                                    .getToken(),
                            token -> !token.isEmpty());
        }
    }

    private boolean verifies(int node, String token) {
        try (var client = client(node)) {
            return client.call(
                            AuthServiceGrpc.getVerifyMethod(),
                            VerifyRequest.newBuilder().setToken(token).build())
                    .getValid();
        }
    }

    private GetStatusResponse status(int node) {
        Path tokenFile = folder.resolve("n" + node).resolve(OperatorToken.FILE_NAME);
        try (var client = new LibraryClient(settings(node).withToken(() -> Optional.of(read(tokenFile))))) {
            return client.status(client.nodes().getFirst(), false);
        }
    }

    private LibraryClient client(int node) {
        return new LibraryClient(settings(node));
    }

    private ClientSettings settings(int node) {
        var address = new NodeAddress("127.0.0.1", grpcPorts.get(node));
        return ClientSettings.of(List.of(address)).withTimeout(WITHIN);
    }

    private Server server(int node, String secrets) {
        String peers = "n1@127.0.0.1:%d,n2@127.0.0.1:%d,n3@127.0.0.1:%d".formatted(peerPorts.toArray());
        return new Server(ServerConfig.read(
                Map.of(
                        NodeOption.ID,
                        "n" + (node + 1),
                        NodeOption.PEERS,
                        peers,
                        NodeOption.DATA,
                        folder.resolve("n" + node).toString(),
                        NodeOption.GRPC_PORT,
                        Integer.toString(grpcPorts.get(node)),
                        NodeOption.HTTP_PORT,
                        "0",
                        NodeOption.SAMPLE_DATA,
                        "true",
                        NodeOption.JWT_SECRET_FILE,
                        written(node, secrets)),
                Map.of()));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String written(int node, String secrets) {
        try {
            return Files.writeString(folder.resolve("secrets" + node), secrets).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
