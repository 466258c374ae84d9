package dlsms.service.grpc;

import dlsms.net.gate.Gate;
import io.grpc.Context;
import java.util.Optional;

/**
 * Information about a call that has not been admitted yet.
 *
 * @param hasInvalidTimeout whether the caller sent an invalid {@code grpc-timeout}
 */
record StreamInfo(Gate.Admission admission, boolean hasInvalidTimeout) {

    static final Context.Key<StreamInfo> KEY = Context.key("dlsms-coming");

    /** Returns the information about the current call, or empty if the port has no {@link StreamLimiter}. */
    static Optional<StreamInfo> current() {
        return from(Context.current());
    }

    static Optional<StreamInfo> from(Context context) {
        return Optional.ofNullable(KEY.get(context));
    }
}
