package dlsms.service.grpc;

import dlsms.core.seat.Actor;
import dlsms.core.seat.value.UserId;
import dlsms.service.Call;
import dlsms.service.CallGuard;
import dlsms.service.CallOrigin;
import dlsms.service.CallTimes;
import dlsms.service.Result;
import io.grpc.Context;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** An admitted call. When it is answered, it also knows the state that the answer is based on. */
public final class CallContext {

    static final Context.Key<CallContext> KEY = Context.key("dlsms-incoming");

    private final CallGuard.Admitted admitted;
    private final CallOrigin origin;
    private final Deadline deadline;
    private final Context context;
    private volatile Result.Basis basis = new Result.Basis(0, false);

    /** @param context is cancelled when the call ends */
    CallContext(CallGuard.Admitted admitted, CallOrigin origin, Deadline deadline, Context context) {
        this.admitted = admitted;
        this.origin = origin;
        this.deadline = deadline;
        this.context = context;
    }

    public static CallContext current() {
        return KEY.get();
    }

    /** Creates the call's terms for a use case that begins now. */
    public Call read() {
        return call("");
    }

    /**
     * Creates the call's terms for a use case that begins now.
     *
     * @param requestId the id in the request, which takes precedence over the one in the metadata; empty if it has none
     */
    public Call call(String requestId) {
        var terms = admitted.terms();
        String id = requestId.isEmpty() ? terms.requestId() : requestId;
        Duration left = CallTimes.beforeEnd(Duration.ofNanos(deadline.timeRemaining(TimeUnit.NANOSECONDS)));
        return new Call(admitted.actor(), id, left, terms.freshness(), context::isCancelled, origin.address());
    }

    public Actor actor() {
        return admitted.actor();
    }

    /** The user whom a request is about. @param number 0: the caller */
    public UserId user(int number) {
        return number == 0 ? admitted.actor().user() : new UserId(number);
    }

    public CallOrigin origin() {
        return origin;
    }

    void answersFrom(Result.Basis state) {
        basis = state;
    }

    /** The state that the answer is based on. */
    Result.Basis basis() {
        return basis;
    }
}
