package dlsms.service.grpc;

import com.google.protobuf.Message;
import dlsms.core.model.Actor;
import dlsms.core.model.value.UserId;
import dlsms.engine.hash.Sha256;
import dlsms.service.Basis;
import dlsms.service.Call;
import dlsms.service.CallGuard;
import dlsms.service.CallOrigin;
import dlsms.service.CallTimeouts;
import dlsms.service.DeskLookups;
import dlsms.service.Inputs;
import io.grpc.Context;
import io.grpc.Deadline;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/** The context of an admitted call. The {@link Call}s that it creates share one {@link Basis}. */
public final class CallContext {

    static final Context.Key<CallContext> KEY = Context.key("dlsms-incoming");

    private static final int INPUT_HASH_BYTES = 16;

    private final CallGuard guard;
    private final CallGuard.Admitted admittedCall;
    private final CallOrigin origin;
    private final Deadline deadline;
    private final Context context;
    private final Basis basis = new Basis();

    /** @param context the gRPC context, which is cancelled when the call ends */
    CallContext(
            CallGuard guard, CallGuard.Admitted admittedCall, CallOrigin origin, Deadline deadline, Context context) {
        this.guard = guard;
        this.admittedCall = admittedCall;
        this.origin = origin;
        this.deadline = deadline;
        this.context = context;
    }

    public static CallContext current() {
        return KEY.get();
    }

    /** Creates the {@link Call} for a use case that starts now, for a request that has no request id field. */
    public Call read() {
        return call("");
    }

    /**
     * Creates the {@link Call} for a use case that starts now.
     *
     * @param requestId the id in the request message, or empty; it takes precedence over the id in the metadata
     */
    public Call call(String requestId) {
        var options = admittedCall.options();
        String id = requestId.isEmpty() ? options.requestId() : requestId;
        Duration timeout =
                CallTimeouts.subtractSafetyMargin(Duration.ofNanos(deadline.timeRemaining(TimeUnit.NANOSECONDS)));
        return new Call(
                admittedCall.actor(),
                id,
                timeout,
                options.freshness(),
                this::hasEnded,
                origin.address(),
                "",
                "",
                basis);
    }

    private boolean hasEnded() {
        return context.isCancelled() && !DirectCalls.isSendingResponse(context);
    }

    /**
     * Creates the {@link Call} for a write whose command depends on the state or the clock. A retry may produce a
     * different command, so it is recognized by a hash of the request message. The message must not contain a password,
     * because the hash is stored in the Raft log.
     */
    public Call callWithInputHash(Message request) {
        Call call = call("");
        if (call.requestId().isEmpty()) {
            return call;
        }
        MessageDigest sha256 = Sha256.digest();
        sha256.update(request.getDescriptorForType().getFullName().getBytes(StandardCharsets.UTF_8));
        return call.withInputHash(HexFormat.of().formatHex(sha256.digest(request.toByteArray()), 0, INPUT_HASH_BYTES));
    }

    /** Returns whether the caller was signed out after the call began. */
    boolean isRevoked() {
        return admittedCall.isRevoked().getAsBoolean();
    }

    public Actor actor() {
        return admittedCall.actor();
    }

    /**
     * Returns the user whom a request refers to.
     *
     * @param userId the user id in the request, or 0 for the caller
     */
    public UserId user(int userId) {
        return userId == 0
                ? admittedCall.actor().user()
                : DeskLookups.logLookup(admittedCall.actor(), new UserId(userId));
    }

    /** Returns the caller's token as it was sent, or an empty string. */
    public String token() {
        return admittedCall.token();
    }

    /** Returns the caller, or for an API key the person who issued it. */
    public UserId responsibleUser() {
        return guard.responsibleUserOf(admittedCall.token());
    }

    /** In strict mode, checks that the caller has signed in recently. Otherwise always succeeds. */
    public void requireRecentSignIn() {
        Inputs.check(guard.checkRecentSignIn(admittedCall.token()));
    }

    public CallOrigin origin() {
        return origin;
    }

    /** Returns the state on which the response is based. */
    Basis basis() {
        return basis;
    }
}
