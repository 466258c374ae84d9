package dlsms.service.grpc;

import dlsms.service.Blocking;
import dlsms.service.FailureException;
import dlsms.service.Problem;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a use case on a virtual thread, and sends its result or its {@link FailureException} as the response. */
public final class Replies {

    private static final Logger LOG = LoggerFactory.getLogger(Replies.class);

    /** Converting a list of this size takes a fraction of a millisecond. */
    private static final int SHORT_LIST_ELEMENTS_MAX = 200;

    private Replies() {}

    /** Runs a use case and sends its result. Sends nothing if the caller has disconnected. */
    public static <R> void send(StreamObserver<R> observer, Function<CallContext, R> useCase) {
        ignoreCancellation(observer);
        start(observer, context -> respond(observer, useCase.apply(context)));
    }

    /**
     * Runs a use case and sends the resulting list. A long list is converted with {@link Blocking#startComputing},
     * and is compressed if the caller supports that.
     */
    public static <T, R> void sendList(
            StreamObserver<R> observer,
            Function<CallContext, List<T>> useCase,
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
            Function<CallContext, T> useCase,
            ToIntFunction<T> listSize,
            Function<? super T, ? extends R> toMessage) {
        ignoreCancellation(observer);
        start(observer, context -> {
            T result = useCase.apply(context);
            respondSized(observer, listSize.applyAsInt(result), () -> toMessage.apply(result));
        });
    }

    /**
     * Like {@link #send}, for the few use cases that can't afford a thread switch. They run on the I/O thread, so they
     * must never wait.
     */
    public static <T, R> void sendAsync(
            StreamObserver<R> observer,
            Function<CallContext, CompletableFuture<T>> useCase,
            Function<? super T, ? extends R> toMessage) {
        startAsync(observer, useCase, result -> respond(observer, toMessage.apply(result)));
    }

    /** Like {@link #sendAsync}, for a list. */
    public static <T, R> void sendListAsync(
            StreamObserver<R> observer,
            Function<CallContext, CompletableFuture<List<T>>> useCase,
            Function<? super List<T>, ? extends R> toMessage) {
        startAsync(observer, useCase, list -> respondSized(observer, list.size(), () -> toMessage.apply(list)));
    }

    /**
     * Runs a use case that starts a stream, and sends an error if it fails. The use case sends the stream's messages
     * itself. The observer's cancel handler must already be set.
     */
    public static void startStream(StreamObserver<?> observer, Consumer<CallContext> useCase) {
        start(observer, useCase);
    }

    /** Without a cancel handler, answering a cancelled call throws. */
    private static void ignoreCancellation(StreamObserver<?> observer) {
        ((ServerCallStreamObserver<?>) observer).setOnCancelHandler(() -> {});
    }

    private static void start(StreamObserver<?> observer, Consumer<CallContext> useCase) {
        CallContext context = CallContext.current();
        Blocking.start(Context.current().wrap(() -> runOrFail(observer, () -> useCase.accept(context))));
    }

    private static <T> void startAsync(
            StreamObserver<?> observer, Function<CallContext, CompletableFuture<T>> useCase, Consumer<T> onResult) {
        ignoreCancellation(observer);
        runOrFail(observer, () -> {
            CompletableFuture<T> result = useCase.apply(CallContext.current());
            result.whenComplete((_, _) -> runOrFail(observer, () -> onResult.accept(Blocking.await(result))));
        });
    }

    private static void runOrFail(StreamObserver<?> observer, Runnable work) {
        try {
            work.run();
        } catch (FailureException e) {
            fail(observer, GrpcErrors.of(e.failure()));
        } catch (RuntimeException e) {
            LOG.error("event=call-failed", e);
            fail(observer, GrpcErrors.of(Problem.INTERNAL));
        } catch (Error e) {
            fail(observer, GrpcErrors.of(Problem.INTERNAL));
            throw e; // the handler of uncaught errors logs it, and decides whether the node stops
        }
    }

    private static <R> void respondSized(StreamObserver<R> observer, int listSize, Supplier<? extends R> message) {
        if (listSize <= SHORT_LIST_ELEMENTS_MAX) {
            respond(observer, message.get());
        } else {
            ((ServerCallStreamObserver<R>) observer).setCompression(Gzip.ENCODING_NAME);
            Blocking.startComputing(() -> runOrFail(observer, () -> respond(observer, message.get())));
        }
    }

    private static <R> void respond(StreamObserver<R> observer, R message) {
        observer.onNext(message);
        observer.onCompleted();
    }

    private static void fail(StreamObserver<?> observer, StatusRuntimeException error) {
        try {
            observer.onError(error);
        } catch (RuntimeException e) {
            LOG.warn("event=call-not-answered", e);
        }
    }
}
