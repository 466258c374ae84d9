package dlsms.service.grpc;

/**
 * The public port's per-request and per-connection limits. {@link dlsms.net.gate.Limit} defines the limits across
 * callers, and {@code CallTimeouts} defines the time limits. A caller that exceeds a limit gets RESOURCE_EXHAUSTED or
 * is not accepted.
 */
public final class GrpcLimits {

    /** The maximum number of concurrent calls on one connection. Further calls wait in the client. */
    public static final int CALLS_PER_CONNECTION_MAX = 1_024;

    /**
     * The maximum request size. It is larger than any field's limit, so that an oversized field gets a field-specific
     * error.
     */
    public static final int REQUEST_BYTES_MAX = 8 << 20;

    /** The maximum size of a request with a spreadsheet: 32 MiB for the file, and room for the other fields. */
    public static final int UPLOAD_BYTES_MAX = 33 << 20;

    /** The maximum size of a request's metadata. */
    public static final int METADATA_BYTES_MAX = 16 << 10;

    private GrpcLimits() {}
}
