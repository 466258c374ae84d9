package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.front.Nginx;
import dlsms.integration.auth.AttemptLimiter;
import dlsms.net.gate.Limit;
import dlsms.tier.Tier;
import dlsms.wire.library.GetBranchesRequest;
import dlsms.wire.library.LoginRequest;
import io.grpc.Attributes;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the node distinguishes clients behind nginx, although all calls come from nginx's address. */
@Tier.All
class ClientsBehindNginxIT {

    /** The number of upstream nodes in nginx.conf. In this test, they all point to one node. */
    private static final int NODES = 5;

    @TempDir
    private Path folder;

    private GrpcTestNode loopback;
    private Nginx nginx;
    private ManagedChannel strangers;
    private ManagedChannel others;

    @BeforeEach
    void start() {
        assumeTrue(Nginx.isThere(), "no nginx here");
        loopback = GrpcTestNode.withSampleData(folder);
        nginx = Nginx.start(Collections.nCopies(NODES, new Nginx.Ports(loopback.port(), loopback.port())));
        strangers = connectFrom("127.0.0.2");
        others = connectFrom("127.0.0.1");
    }

    @AfterEach
    void stop() {
        if (nginx != null) {
            strangers.shutdownNow();
            others.shutdownNow();
            nginx.close();
            loopback.close();
        }
    }

    private ManagedChannel connectFrom(String address) {
        return NettyChannelBuilder.forAddress("127.0.0.1", nginx.grpcPort())
                .usePlaintext()
                .localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
                    @Override
                    public SocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                        return new InetSocketAddress(address, 0);
                    }
                })
                .build();
    }

    @Test
    void invalidTimeoutsAreRefusedWithoutNginxMarkingTheNodeDown() {
        Caller broken = loopback.staff().with("grpc-timeout", "5x").withChannel(strangers);
        for (int i = 0; i < 100; i++) {
            assertThat(RefusedCall.of(() -> broken.seats().getBranches(GetBranchesRequest.getDefaultInstance()))
                            .reason())
                    .isEqualTo("BAD_VALUE");
        }
        await().until(() -> loopback.api.openStreams() == 0);
        assertThat(nginx.log()).doesNotContain("temporarily disabled");
    }

    @Test
    void eachCallerHasItsOwnLimits() {
        var wrong = LoginRequest.newBuilder().setStudentId("S2021001").setPassword("password124");
        Caller stranger = loopback.anonymous().withChannel(strangers);
        for (int i = 0; i < AttemptLimiter.Limit.LOGIN_FAILURES.burstMax(); i++) {
            assertThat(RefusedCall.of(() -> stranger.auth().login(wrong.build()))
                            .code())
                    .isEqualTo(Code.UNAUTHENTICATED);
        }
        assertThat(RefusedCall.of(() -> stranger.auth().login(wrong.build())).details())
                .containsEntry("limit", "loginFailuresMax");
        var right = wrong.setPassword("password123").build();
        assertThat(loopback.anonymous().withChannel(others).auth().login(right).getUserId())
                .isEqualTo(GrpcTestNode.ALICE);
    }

    @Test
    void watchLimitPerAddressAppliesBehindNginx() {
        var ends = new ConcurrentLinkedQueue<Status>();
        int more = 10;
        for (int i = 0; i < Limit.WATCHES_PER_ADDRESS.max() + more; i++) {
            UnauthenticatedClientsTest.watch(strangers, ends);
        }
        await().until(() -> ends.size() == more);
        assertThat(ends)
                .allSatisfy(status -> assertThat(status.getDescription()).contains("watchesPerAddressMax"));
        UnauthenticatedClientsTest.watch(others, ends);
        await().until(() -> loopback.api.gate().permits().watches() == Limit.WATCHES_PER_ADDRESS.max() + 1);
        assertThat(ends).hasSize(more);
    }
}
