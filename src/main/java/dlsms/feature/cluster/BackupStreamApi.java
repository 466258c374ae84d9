package dlsms.feature.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dlsms.service.FailureException;
import dlsms.service.grpc.CallContext;
import dlsms.service.grpc.GrpcErrors;
import dlsms.threads.Threads;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams a backup to a caller. It reads only as fast as the caller receives, so that only a few chunks are in memory.
 * It reads on its own thread, because gRPC handlers must not block on the disk.
 */
public final class BackupStreamApi<M> {

    private static final Logger LOG = LoggerFactory.getLogger(BackupStreamApi.class);

    private final ServerCallStreamObserver<M> responses;
    private final Function<ByteString, M> toMessage;
    private final CallContext context;
    private final ExecutorService executor =
            Executors.newSingleThreadExecutor(Threads.named("backup").factory());
    // The open backup. Accessed only by this stream's thread.
    private Optional<Backups.Source> source = Optional.empty();
    private long bytesSent;

    private BackupStreamApi(ServerCallStreamObserver<M> to, Function<ByteString, M> message, CallContext context) {
        this.responses = to;
        this.toMessage = message;
        this.context = context;
    }

    /**
     * Sends a backup. Must be called from the gRPC handler, because gRPC accepts callbacks only there.
     *
     * @param message converts a chunk of the backup to a gRPC message
     */
    public static <M> void send(
            StreamObserver<M> observer, Function<ByteString, M> message, Backups backups, boolean withActivity) {
        var to = (ServerCallStreamObserver<M>) observer;
        var stream = new BackupStreamApi<>(to, message, CallContext.current());
        to.setOnReadyHandler(() -> stream.trySubmit(stream::sendWhileReady));
        to.setOnCancelHandler(() -> stream.trySubmit(stream::close));
        stream.trySubmit(() -> stream.begin(backups, withActivity));
    }

    private void trySubmit(Runnable step) {
        try {
            executor.execute(step);
        } catch (RejectedExecutionException e) {
            LOG.debug("event=backup-is-over");
        }
    }

    private void begin(Backups backups, boolean withActivity) {
        try {
            context.requireRecentSignIn();
            source = Optional.of(backups.open(context.actor(), withActivity));
        } catch (FailureException e) {
            responses.onError(GrpcErrors.of(e.failure()));
            close();
            return;
        } catch (RuntimeException e) {
            fail(e);
            return;
        }
        if (responses.isCancelled()) {
            close();
        } else {
            sendWhileReady();
        }
    }

    private void sendWhileReady() {
        try {
            while (source.isPresent() && responses.isReady() && !responses.isCancelled()) {
                Optional<byte[]> chunk = source.get().next();
                if (chunk.isEmpty()) {
                    responses.onCompleted();
                    LOG.info(
                            "event=backup-sent bytes={} user={} by=\"{}\" {}",
                            bytesSent,
                            context.actor().user().value(),
                            context.actor().name(),
                            context.origin());
                    close();
                    return;
                }
                bytesSent += chunk.get().length;
                // The array is never modified again, so it need not be copied.
                ByteString data = UnsafeByteOperations.unsafeWrap(chunk.get());
                responses.onNext(toMessage.apply(data));
            }
        } catch (FailureException e) {
            responses.onError(GrpcErrors.of(e.failure()));
            close();
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private void fail(Throwable error) {
        if (!responses.isCancelled()) {
            LOG.error("event=backup-failed bytes={}", bytesSent, error);
            responses.onError(
                    Status.INTERNAL.withDescription("The backup broke off").asRuntimeException());
        }
        close();
    }

    private void close() {
        source.ifPresent(Backups.Source::close);
        source = Optional.empty();
        executor.shutdown();
    }
}
