package dlsms.http;

/** The limits of an HTTP request. {@link RequestBodies} has higher ones for spreadsheets. */
public final class HttpLimits {

    /** The maximum size of a request body. Larger requests get status 413. */
    public static final int REQUEST_BYTES_MAX = 1 << 20;

    /** The time limit for receiving a request's headers, and again for its body. */
    static final long REQUEST_TIMEOUT_MILLIS = 15_000;

    private HttpLimits() {}
}
