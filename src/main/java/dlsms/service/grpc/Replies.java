package dlsms.service.grpc;

import dlsms.service.Problem;
import dlsms.service.Result;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs use cases and sends their results as gRPC responses. */
public final class Replies {

    private static final Logger LOG = LoggerFactory.getLogger(Replies.class);

    /**
     * The maximum size of a list that is converted on the I/O thread. Converting such a list takes a fraction of a
     * millisecond.
     */
    private static final int INLINE_ELEMENTS_MAX = 200;

    private Replies() {}

    /** Runs a use case and sends its result. Sends nothing if the caller has disconnected. */
    public static <T, R> void send(
            StreamObserver<R> observer,
            Function<CallContext, CompletableFuture<Result<T>>> useCase,
            Function<? super T, ? extends R> toMessage) {
        run(observer, useCase, (context, result) -> respond(observer, context, result, toMessage));
    }

    /**
     * Runs a use case and sends the resulting list. A long list is converted on a separate thread, so that it doesn't
     * block the I/O thread, and is compressed if the caller supports that.
     */
    public static <T, R> void sendList(
            StreamObserver<R> observer,
            Function<CallContext, CompletableFuture<Result<List<T>>>> useCase,
            Function<? super List<T>, ? extends R> toMessage) {
        sendSized(observer, useCase, List::size, toMessage);
    }

    /**
     * Like {@link #sendList}, for a result that contains a list.
     *
     * @param listSize returns the number of elements in the list
     */
    public static <T, R> void sendSized(
            StreamObserver<R> observer,
            Function<CallContext, CompletableFuture<Result<T>>> useCase,
            ToIntFunction<T> listSize,
            Function<? super T, ? extends R> toMessage) {
        run(observer, useCase, (context, result) -> {
            if (result instanceof Result.Ok<T>(T value, var ignored)
                    && listSize.applyAsInt(value) > INLINE_ELEMENTS_MAX) {
                ((ServerCallStreamObserver<R>) observer).setCompression(Gzip.ENCODING_NAME);
                Thread.startVirtualThread(() -> respond(observer, context, result, toMessage));
            } else {
                respond(observer, context, result, toMessage);
            }
        });
    }

    /**
     * Runs a use case that starts a stream, and sends an error if it fails. The use case sends the stream's messages
     * itself. The observer's cancel handler must already be set.
     */
    public static <T> void startStream(
            StreamObserver<?> observer, Function<CallContext, CompletableFuture<Result<T>>> useCase) {
        execute(observer, useCase, (context, result) -> {
            if (result instanceof Result.Failed<T>(var failure, var ignored)) {
                observer.onError(GrpcErrors.of(failure));
            }
        });
    }

    private static <T, R> void run(
            StreamObserver<R> observer,
            Function<CallContext, CompletableFuture<Result<T>>> useCase,
            BiConsumer<CallContext, Result<T>> onResult) {
        // Without a cancel handler, answering a cancelled call throws.
        ((ServerCallStreamObserver<R>) observer).setOnCancelHandler(() -> {});
        execute(observer, useCase, onResult);
    }

    private static <T> void execute(
            StreamObserver<?> observer,
            Function<CallContext, CompletableFuture<Result<T>>> useCase,
            BiConsumer<CallContext, Result<T>> onResult) {
        CallContext context = CallContext.current();
        try {
            useCase.apply(context).whenComplete((result, error) -> {
                if (error == null) {
                    onResult.accept(context, result);
                } else {
                    fail(observer, error);
                }
            });
        } catch (RuntimeException e) {
            fail(observer, e);
        }
    }

    private static <T, R> void respond(
            StreamObserver<R> observer,
            CallContext context,
            Result<T> result,
            Function<? super T, ? extends R> toMessage) {
        context.setBasis(result.basis());
        try {
            switch (result) {
                case Result.Ok<T>(T value, var ignored) -> {
                    observer.onNext(toMessage.apply(value));
                    observer.onCompleted();
                }
                case Result.Failed<T>(var failure, var ignored) -> observer.onError(GrpcErrors.of(failure));
            }
        } catch (RuntimeException e) {
            fail(observer, e);
        }
    }

    private static void fail(StreamObserver<?> observer, Throwable error) {
        LOG.error("event=call-failed", error);
        try {
            observer.onError(GrpcErrors.of(Problem.INTERNAL));
        } catch (RuntimeException e) {
            LOG.warn("event=call-not-answered", e);
        }
    }
}
