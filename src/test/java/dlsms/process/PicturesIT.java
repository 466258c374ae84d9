package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.api.HttpBody;
import com.google.gson.JsonParser;
import dlsms.core.model.Picture;
import dlsms.feature.seats.SyntheticPictures;
import dlsms.tier.Tier;
import dlsms.wire.v1.GetPictureFileRequest;
import dlsms.wire.v1.PictureServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the memory that pictures of the largest size need, and follows them to a new node and through a restore. */
@Tier.Release
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class PicturesIT {

    private static final int PHOTOS = 300;
    private static final int PLANS = 50;

    /** The log's newest entries and the requests in progress take some memory, however many pictures there are. */
    private static final long GROWTH_BYTES_MAX = 10 << 20;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> hashes = new ArrayList<>();

    @Test
    void picturesStayOffTheHeapAndReachANewNodeAndARestore(@TempDir Path folder) throws IOException {
        Path backup = folder.resolve("library.backup");
        try (var cluster = RealCluster.start("PicturesIT", 3, List.of("--log-bytes-max", "32"))) {
            RealNode leader = cluster.awaitLeader();
            IntStream.range(0, PHOTOS)
                    .forEach(room -> post(cluster, "/v1/branches/Main/seats", "{\"area\":\"A" + room % PLANS + "\"}"));
            long empty = leader.liveHeapBytes();
            IntStream.range(0, PLANS).forEach(area -> upload(cluster, "/v1/branches/Main/areas/A" + area));
            long withPlans = leader.liveHeapBytes();
            IntStream.rangeClosed(1, PHOTOS).forEach(room -> upload(cluster, "/v1/seats/" + room));
            long withAll = leader.liveHeapBytes();
            System.out.printf(
                    "heap in kB: %d empty, %d with plans, %d with all%n",
                    empty / 1_000, withPlans / 1_000, withAll / 1_000);
            assertThat(withAll - withPlans).isLessThan(GROWTH_BYTES_MAX);

            RealNode follower = cluster.nodesExcept(leader).getFirst();
            follower.kill();
            succeeds("rebuild", "--data", follower.data().toString(), "--yes");
            follower.launch();
            follower.awaitReady();
            await().atMost(Duration.ofMinutes(5))
                    .until(() -> download(follower, hashes.getLast()).statusCode() == 200);
            assertHasAll(follower);

            succeeds(
                    "backup",
                    backup.toString(),
                    "--nodes",
                    "127.0.0.1:" + leader.grpcPort(),
                    "--data",
                    leader.data().toString());
        }
        try (var restored = RealCluster.prepare("PicturesIT", 1, List.of())) {
            RealNode node = restored.node(0);
            succeeds(
                    "restore",
                    backup.toString(),
                    "--data",
                    node.data().toString(),
                    "--id",
                    node.id(),
                    "--no-newer-folder");
            assertThat(succeeds("verify", "--data", node.data().toString())).containsPattern("pictures\\W+350");
            restored.startAll();
            assertHasAll(node);
        }
    }

    @Test
    void slowGrpcCallersCannotFillTheMemory() {
        try (var cluster = RealCluster.start("PicturesIT", 1, List.of("--sample-data"))) {
            upload(cluster, "/v1/seats/1");
            var request = GetPictureFileRequest.newBuilder()
                    .setHash(hashes.getFirst())
                    .build();
            ManagedChannel channel = NettyChannelBuilder.forAddress(
                            "127.0.0.1", cluster.node(0).grpcPort())
                    .usePlaintext()
                    .flowControlWindow(1 << 16)
                    .build();
            try {
                var stub = PictureServiceGrpc.newBlockingStub(channel);
                for (int call = 0; call < 40; call++) {
                    assertThat(stub.getPictureFile(request).getData().size()).isEqualTo(Picture.FILE_BYTES_MAX);
                }
                var unread = new ArrayList<ClientCall<GetPictureFileRequest, HttpBody>>();
                while (unread.size() < 16) {
                    unread.add(channel.newCall(PictureServiceGrpc.getGetPictureFileMethod(), CallOptions.DEFAULT));
                    unread.getLast().start(new ClientCall.Listener<>() {}, new Metadata());
                    unread.getLast().sendMessage(request);
                    unread.getLast().halfClose();
                }

                assertThatThrownBy(() -> stub.getPictureFile(request)).hasMessageContaining("pictureDownloadsMax");
                assertHasAll(cluster.node(0));
                unread.forEach(call -> call.cancel("done", null));
                await().ignoreExceptions()
                        .until(() -> !stub.getPictureFile(request).getData().isEmpty());
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private void upload(RealCluster cluster, String owner) {
        String answer = post(cluster, owner + "/picture", SyntheticPictures.upload(file(hashes.size())));
        hashes.add(JsonParser.parseString(answer).getAsJsonObject().get("hash").getAsString());
    }

    private static byte[] file(int number) {
        return SyntheticPictures.ofSize(Picture.FILE_BYTES_MAX, number);
    }

    private String post(RealCluster cluster, String path, String body) {
        HttpRequest request = request(cluster.node(0), path)
                .header("Authorization", "Bearer " + cluster.operatorToken())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response =
                client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private void assertHasAll(RealNode node) {
        for (int number = 0; number < hashes.size(); number++) {
            assertThat(download(node, hashes.get(number)).body()).isEqualTo(file(number));
        }
    }

    private HttpResponse<byte[]> download(RealNode node, String hash) {
        return client.sendAsync(request(node, "/v1/pictures/" + hash).build(), HttpResponse.BodyHandlers.ofByteArray())
                .join();
    }

    private static HttpRequest.Builder request(RealNode node, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.httpPort() + path));
    }

    private static String succeeds(String... words) {
        Tool.Result result = Tool.run("bin/dlsms", List.of(words));
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}
