package dlsms.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.client.ClientSettings;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.NodeProcess;
import dlsms.server.Server;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tier.Release
class TrainingLoadTest {

    private static final int ROUNDS = 5;
    private static final int LAST_SAMPLE_STUDENT = 10;

    /** The training run ignores failed calls, so only this test detects a caller that no longer matches the API. */
    @Test
    void everyTrainingCallerCompletesAllRounds(@TempDir Path folder) throws Exception {
        var options = Map.of(
                NodeOption.ID, "n1",
                NodeOption.DATA, folder.resolve("n1").toString(),
                NodeOption.GRPC_PORT, "0",
                NodeOption.HTTP_PORT, "0",
                NodeOption.SAMPLE_DATA, "true");
        try (Server server = NodeProcess.start(ServerConfig.read(options, Map.of()));
                LibraryClient client = client(server, folder)) {
            TrainingLoad.Target node = TrainingCommand.target(server, client);
            await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> {
                new TrainingBrowser(node.httpPort()).signIn(LAST_SAMPLE_STUDENT);
                return TrainingCommand.readToken(folder.resolve("n1")).isPresent();
            });

            List<Callable<Integer>> callers = new TrainingLoad(ROUNDS, Duration.ZERO).createCallers(List.of(node));

            assertThat(callers).hasSize(11);
            for (Callable<Integer> caller : callers) {
                assertThat(caller.call()).isEqualTo(ROUNDS);
            }
        }
    }

    private static LibraryClient client(Server server, Path folder) {
        var settings = ClientSettings.of(List.of(NodeAddress.parse(TrainingCommand.grpcAddress(server))));
        return new LibraryClient(settings.withToken(() -> TrainingCommand.readToken(folder.resolve("n1"))));
    }
}
