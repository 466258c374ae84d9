package dlsms.service.grpc;

/**
 * The limits of a single request and connection on the public port. {@link dlsms.net.gate.Limit} has the limits of all
 * callers together, {@code CallTimes} those of time. Beyond a limit, callers get RESOURCE_EXHAUSTED or
 * are not accepted.
 */
public final class GrpcLimits {

    /** The number of concurrent calls on one connection. Further calls wait at the client. */
    public static final int CALLS_PER_CONNECTION_MAX = 1_024;

    /**
     * The size of a request. It is larger than any field may be, so that the error can name a field that is too long.
     */
    public static final int REQUEST_BYTES_MAX = 8 << 20;

    /** The size of a request's metadata. */
    public static final int METADATA_BYTES_MAX = 16 << 10;

    private GrpcLimits() {}
}
