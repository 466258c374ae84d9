package dlsms.service.grpc;

/**
 * The per-request and per-connection limits of the public port. {@link dlsms.net.gate.Limit} defines the limits across
 * callers, and {@code CallTimes} the time limits. A caller that exceeds a limit gets RESOURCE_EXHAUSTED or is not
 * accepted.
 */
public final class GrpcLimits {

    /** The maximum number of concurrent calls on one connection. Further calls wait in the client. */
    public static final int CALLS_PER_CONNECTION_MAX = 1_024;

    /**
     * The maximum size of a request. It exceeds every field's limit, so that the error can name a field that is too
     * long.
     */
    public static final int REQUEST_BYTES_MAX = 8 << 20;

    /** The maximum size of a request's metadata. */
    public static final int METADATA_BYTES_MAX = 16 << 10;

    private GrpcLimits() {}
}
