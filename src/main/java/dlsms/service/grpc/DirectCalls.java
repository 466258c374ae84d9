package dlsms.service.grpc;

import com.google.protobuf.Message;
import dlsms.net.gate.CallerAddress;
import dlsms.net.gate.Gate;
import dlsms.service.CallGuard;
import dlsms.service.CallOrigin;
import dlsms.service.CallTimeouts;
import dlsms.service.FailureException;
import dlsms.service.HeapGuard;
import dlsms.service.Problem;
import dlsms.service.Sessions;
import dlsms.service.methods.MethodRule;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Calls the gRPC service methods in-process, for other protocols such as HTTP. These calls are subject to the same
 * checks and limits as calls over gRPC, and get the same responses.
 */
public final class DirectCalls {

    private static final String GET_SESSION_METHOD = "dlsms.v1.AccountService/GetSession";

    /**
     * The context key of a flag that is true while the call has ended but its response, such as a downloaded file, is
     * still being sent. Only the contexts of direct calls have this key.
     */
    private static final Context.Key<AtomicBoolean> IS_SENDING = Context.key("dlsms-direct");

    private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
    private final CallGuard guard;
    private final Gate gate;
    private final ScheduledExecutorService timer;

    /** @param interceptor intercepts every call */
    DirectCalls(
            List<ServerServiceDefinition> services,
            ServerInterceptor interceptor,
            CallGuard guard,
            Gate gate,
            ScheduledExecutorService timer) {
        this.guard = guard;
        this.gate = gate;
        this.timer = timer;
        services.stream()
                .flatMap(service -> ServerInterceptors.intercept(service, interceptor).getMethods().stream())
                .forEach(method -> methods.put(method.getMethodDescriptor().getFullMethodName(), method));
    }

    /**
     * The caller of a method.
     *
     * @param metadata returns the value of a metadata key, or empty if the caller didn't send the key
     * @param executor runs the call's callbacks
     */
    public record Caller(SocketAddress peer, Function<String, Optional<String>> metadata, Executor executor) {}

    /** Receives the responses of a call. Its methods may be called on any thread, but never concurrently. */
    public interface Responder {

        /** Returns whether the caller can accept another message. Streams check this before sending. */
        boolean isReady();

        void send(Message message);

        /** Signals the end of the call. No more messages follow. */
        void end(Completion completion);

        /** Runs the action after {@link #end}, once the response no longer needs memory. */
        default void whenSent(Runnable action) {
            action.run();
        }
    }

    /**
     * The final status of a call.
     *
     * @param problem the error, or empty if the call succeeded
     * @param index the log index of the state on which the response is based
     * @param replayed whether this repeats the response to an earlier request with the same id
     */
    public record Completion(Optional<Problem> problem, String index, boolean replayed) {}

    /** A call in progress. */
    public interface Call {

        /** Signals that the caller can accept messages again. */
        void onReady();

        /** Cancels the call because the caller has disconnected. */
        void cancel();
    }

    /** Returns whether the current call was made through this class, rather than over gRPC. */
    public static boolean isInDirectCall() {
        return IS_SENDING.get() != null;
    }

    /** Returns whether a call's response is still being sent. A download can outlast the deadline of its call. */
    static boolean isSendingResponse(Context context) {
        AtomicBoolean isSending = IS_SENDING.get(context);
        return isSending != null && isSending.get();
    }

    /** Calls a method by its full name. Must be called on the thread of {@link Caller#executor}. */
    public Call start(String method, Message request, Caller caller, Responder responder) {
        return start(method, () -> request, caller, responder);
    }

    /**
     * Calls a method, building its request only after the call has been admitted.
     *
     * @param request builds the request; if it throws, the call is cancelled and the exception propagates
     */
    public Call start(String method, Supplier<Message> request, Caller caller, Responder responder) {
        return start(methods.get(method), request, caller, responder);
    }

    /**
     * Returns an error if the caller may not use the method. This allows a large request to be refused before its body
     * is received.
     */
    public Optional<Problem> checkAccess(String method, Caller caller) {
        CallerAddress callerAddress =
                gate.caller(caller.peer(), caller.metadata().apply(CallOrigin.FORWARDED_FOR));
        try {
            guard.admit(GrpcApi.METHOD_RULES.of(method), caller.metadata(), callerAddress, Optional.empty());
            return Optional.empty();
        } catch (FailureException e) {
            Problem problem = Problem.of(e.failure());
            logRefusal(method, problem, caller);
            return Optional.of(problem);
        }
    }

    /** Logs a call that the HTTP port refuses before it begins. */
    public void logRefusal(String method, Problem problem, Caller caller) {
        Optional<String> forwardedFor = caller.metadata().apply(CallOrigin.FORWARDED_FOR);
        var origin = new CallOrigin(gate.caller(caller.peer(), forwardedFor), Optional.of(caller.peer()), forwardedFor);
        guard.logRefusal(method, problem, caller.metadata().apply(CallGuard.AUTHORIZATION), origin);
    }

    /**
     * Returns a new token for the caller if a renewal is due. Always returns empty for a method that needs no
     * authentication. Such methods include sign-in and sign-out, and a shared cache may store their responses.
     */
    public Optional<Sessions.RenewedToken> renewedToken(String method, String token) {
        MethodRule rule = GrpcApi.METHOD_RULES.of(method);
        // A page polls even while its user is idle, so only writes and GetSession count as user activity. Pages call
        // GetSession to report that the user is active.
        boolean isActivity = rule.effect() == MethodRule.Effect.WRITES || method.equals(GET_SESSION_METHOD);
        return rule.callers() == MethodRule.Callers.ANYBODY
                ? Optional.empty()
                : guard.sessions().renewIfDue(token, isActivity);
    }

    public Message emptyRequest(String method) {
        return (Message) marshaller(methods.get(method).getMethodDescriptor()).getMessagePrototype();
    }

    // The cast is safe, because protobuf marshallers always implement PrototypeMarshaller.
    private static <Q> MethodDescriptor.PrototypeMarshaller<Q> marshaller(MethodDescriptor<Q, ?> method) {
        return (MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller();
    }

    private <Q, R> Call start(
            ServerMethodDefinition<Q, R> method, Supplier<Message> request, Caller caller, Responder responder) {
        MethodRule rule = GrpcApi.METHOD_RULES.of(method.getMethodDescriptor().getFullMethodName());
        var admission = gate.admit(
                StreamLimiter.permitKind(rule), caller.peer(), caller.metadata().apply(CallOrigin.FORWARDED_FOR));
        Context baseContext = Context.ROOT.withValues(
                StreamInfo.KEY, new StreamInfo(admission, false), IS_SENDING, new AtomicBoolean());
        Context.CancellableContext context = timeoutFor(rule.time())
                .map(time -> baseContext.withDeadline(Deadline.after(time.toNanos(), TimeUnit.NANOSECONDS), timer))
                .orElseGet(baseContext::withCancellation);
        var call = new DirectCall<>(method.getMethodDescriptor(), caller, responder, context);
        context.addListener(
                cancelled -> {
                    admission.permit().release();
                    call.expire();
                },
                caller.executor());
        Class<Q> type = marshaller(method.getMethodDescriptor()).getMessageClass();
        try {
            context.run(() -> call.start(
                    method, () -> type.cast(request.get()), CallInterceptor.buildMetadata(caller.metadata())));
        } catch (RuntimeException e) {
            call.cancel();
            throw e;
        }
        return call;
    }

    public HeapGuard heapGuard() {
        return guard.heapGuard();
    }

    private static Optional<Duration> timeoutFor(MethodRule.Time time) {
        return switch (time) {
            case USUAL -> Optional.of(CallTimeouts.DEFAULT);
            case HOUR, UPLOAD -> Optional.of(CallTimeouts.LONG_RUNNING);
            case ENDLESS -> Optional.empty(); // StreamAgeLimiter ends such streams
        };
    }

    /**
     * An in-process replacement for gRPC's server call. Passes the request to the handler and the responses to the
     * caller.
     */
    private static final class DirectCall<Q, R> extends ServerCall<Q, R> implements Call {

        private final MethodDescriptor<Q, R> method;
        private final Caller caller;
        private final Responder responder;
        private final Context.CancellableContext context;
        private Optional<Listener<Q>> listener = Optional.empty();
        // The use case's thread and the caller's executor can both end the call.
        private final AtomicBoolean isClosed = new AtomicBoolean();
        private volatile boolean isCancelled;

        DirectCall(
                MethodDescriptor<Q, R> method, Caller caller, Responder responder, Context.CancellableContext context) {
            this.method = method;
            this.caller = caller;
            this.responder = responder;
            this.context = context;
        }

        void start(ServerMethodDefinition<Q, R> definition, Supplier<Q> request, Metadata headers) {
            Listener<Q> callListener = definition.getServerCallHandler().startCall(this, headers);
            listener = Optional.of(callListener);
            if (!isClosed.get()) {
                callListener.onMessage(request.get());
                callListener.onHalfClose();
            }
        }

        @Override
        public void onReady() {
            if (!isClosed.get()) {
                listener.ifPresent(Listener::onReady);
            }
        }

        @Override
        public void cancel() {
            tryCancel();
        }

        private boolean tryCancel() {
            if (!isClosed.compareAndSet(false, true)) {
                return false;
            }
            isCancelled = true;
            context.cancel(null);
            listener.ifPresent(Listener::onCancel);
            return true;
        }

        /** Cancels the call with DEADLINE_EXCEEDED when its deadline passes, unless it has already ended. */
        void expire() {
            if (tryCancel()) {
                responder.end(new Completion(Optional.of(Problem.DEADLINE_EXCEEDED), "", false));
            }
        }

        @Override
        public void request(int messages) {} // no flow control: start() delivers the only message

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(R message) {
            if (!isClosed.get()) {
                responder.send((Message) message);
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (!isClosed.compareAndSet(false, true)) {
                return;
            }
            responder.end(new Completion(
                    status.isOk() ? Optional.empty() : Optional.of(GrpcErrors.problemOf(status)),
                    Optional.ofNullable(trailers.get(IndexedCall.INDEX_KEY)).orElse(""),
                    trailers.containsKey(IndexedCall.REPLAYED_KEY)));
            AtomicBoolean isSending = IS_SENDING.get(context);
            isSending.set(true);
            responder.whenSent(() -> {
                isSending.set(false);
                context.cancel(null);
            });
            caller.executor().execute(() -> listener.ifPresent(Listener::onComplete));
        }

        @Override
        public boolean isReady() {
            return !isClosed.get() && responder.isReady();
        }

        @Override
        public boolean isCancelled() {
            return isCancelled;
        }

        @Override
        public MethodDescriptor<Q, R> getMethodDescriptor() {
            return method;
        }

        @Override
        public Attributes getAttributes() {
            return Attributes.newBuilder()
                    .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, caller.peer())
                    .build();
        }
    }
}
