package dlsms.front;

import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Opens health watch streams through nginx, which spreads them over the nodes. */
final class HealthWatcher implements AutoCloseable, StreamObserver<HealthCheckResponse> {
    private final Queue<String> ends = new ConcurrentLinkedQueue<>();
    private final ManagedChannel channel;

    /** @param watches the number of streams to open */
    HealthWatcher(int port, int watches) {
        channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        for (int i = 0; i < watches; i++) {
            HealthGrpc.newStub(channel).watch(HealthCheckRequest.getDefaultInstance(), this);
        }
    }

    /** Returns the final status of each stream that has ended. */
    Queue<String> ends() {
        return ends;
    }

    @Override
    public void onNext(HealthCheckResponse response) {
        // The content does not matter, only that the stream stays open.
    }

    @Override
    public void onError(Throwable error) {
        ends.add(error.toString());
    }

    @Override
    public void onCompleted() {
        ends.add("completed");
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
