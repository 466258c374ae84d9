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
    private static final int ON_IO_MAX = 200;

    private Replies() {}

    /** Runs a use case and sends its result. Sends nothing if the caller has disconnected. */
    public static <T, R> void send(
            StreamObserver<R> to,
            Function<CallContext, CompletableFuture<Result<T>>> useCase,
            Function<? super T, ? extends R> message) {
        run(to, useCase, (incoming, result) -> answer(to, incoming, result, message));
    }

    /**
     * Runs a use case and sends the resulting list. A long list is converted on a separate thread, so that it doesn't
     * block the I/O thread, and is compressed if the caller supports that.
     */
    public static <T, R> void sendList(
            StreamObserver<R> to,
            Function<CallContext, CompletableFuture<Result<List<T>>>> useCase,
            Function<? super List<T>, ? extends R> message) {
        sendSized(to, useCase, List::size, message);
    }

    /**
     * Like {@link #sendList}, for a result that contains a list.
     *
     * @param size returns the number of elements in the list
     */
    public static <T, R> void sendSized(
            StreamObserver<R> to,
            Function<CallContext, CompletableFuture<Result<T>>> useCase,
            ToIntFunction<T> size,
            Function<? super T, ? extends R> message) {
        run(to, useCase, (incoming, result) -> {
            if (result instanceof Result.Ok<T>(T value, var ignored) && size.applyAsInt(value) > ON_IO_MAX) {
                ((ServerCallStreamObserver<R>) to).setCompression(Gzip.NAME);
                Thread.startVirtualThread(() -> answer(to, incoming, result, message));
            } else {
                answer(to, incoming, result, message);
            }
        });
    }

    /**
     * Runs a use case that starts a stream, and sends an error if it fails. The use case sends the stream's messages
     * itself. The observer's cancel handler must already be set.
     */
    public static <T> void begin(StreamObserver<?> to, Function<CallContext, CompletableFuture<Result<T>>> useCase) {
        follow(to, useCase, (incoming, result) -> {
            if (result instanceof Result.Failed<T>(var failure, var ignored)) {
                to.onError(Errors.of(failure));
            }
        });
    }

    private static <T, R> void run(
            StreamObserver<R> to,
            Function<CallContext, CompletableFuture<Result<T>>> useCase,
            BiConsumer<CallContext, Result<T>> answer) {
        // Without a cancel handler, answering a cancelled call throws.
        ((ServerCallStreamObserver<R>) to).setOnCancelHandler(() -> {});
        follow(to, useCase, answer);
    }

    private static <T> void follow(
            StreamObserver<?> to,
            Function<CallContext, CompletableFuture<Result<T>>> useCase,
            BiConsumer<CallContext, Result<T>> answer) {
        CallContext incoming = CallContext.current();
        try {
            useCase.apply(incoming).whenComplete((result, error) -> {
                if (error == null) {
                    answer.accept(incoming, result);
                } else {
                    fail(to, error);
                }
            });
        } catch (RuntimeException e) {
            fail(to, e);
        }
    }

    private static <T, R> void answer(
            StreamObserver<R> to, CallContext incoming, Result<T> result, Function<? super T, ? extends R> message) {
        incoming.answersFrom(result.basis());
        try {
            switch (result) {
                case Result.Ok<T>(T value, var ignored) -> {
                    to.onNext(message.apply(value));
                    to.onCompleted();
                }
                case Result.Failed<T>(var failure, var ignored) -> to.onError(Errors.of(failure));
            }
        } catch (RuntimeException e) {
            fail(to, e);
        }
    }

    private static void fail(StreamObserver<?> to, Throwable error) {
        LOG.error("event=call-failed", error);
        try {
            to.onError(Errors.of(Problem.INTERNAL));
        } catch (RuntimeException e) {
            LOG.warn("event=call-not-answered", e);
        }
    }
}
