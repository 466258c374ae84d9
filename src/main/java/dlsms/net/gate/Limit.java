package dlsms.net.gate;

/**
 * The limits on concurrent use of the public port. Per-address limits are checked before the overall limits, so that
 * heavy users are refused before anyone else. docs/api/api.md lists the limits by these names.
 */
public enum Limit {
    /** Concurrent calls from one address: half of the total limit. */
    CALLS_PER_ADDRESS("callsPerAddressMax", 4_096),
    CALLS("callsMax", 8_192),

    /** Concurrent unauthenticated calls, such as a sign-in request that is never completed. */
    OPEN_CALLS_PER_ADDRESS("openCallsPerAddressMax", 1_024),
    OPEN_CALLS("openCallsMax", 4_096),

    /**
     * The long-lived unauthenticated streams on one connection, such as gRPC's health watches and server reflection.
     * They don't count towards the limits on calls.
     */
    WATCHES_PER_CONNECTION("watchesPerConnectionMax", 16),
    WATCHES_PER_ADDRESS("watchesPerAddressMax", 128),
    WATCHES("watchesMax", 1_024),

    /**
     * Long-lived authenticated streams, such as a branch's live seat feed. The per-address limit is high because a
     * whole campus may share one address.
     */
    LIVE_PER_ADDRESS("livePerAddressMax", 6_000),
    LIVE("liveMax", 8_192),

    /** Pictures being sent over gRPC. Unlike HTTP, gRPC keeps a copy for each call until the caller has read it. */
    PICTURE_DOWNLOADS("pictureDownloadsMax", 16),

    /**
     * Bytes held in memory for one address's unfinished requests and responses. Most belong to responses that the
     * caller has not read.
     */
    BYTES_PER_ADDRESS("bytesHeldPerAddressMax", 24 << 20),
    /** Bytes held by unauthenticated calls and watch streams. */
    OPEN_BYTES("openBytesHeldMax", 32 << 20),
    BYTES("bytesHeldMax", 64 << 20),
    /** Bytes of the spreadsheets that staff are uploading, importing or downloading. They have their own budget. */
    UPLOAD_BYTES("uploadBytesHeldMax", 48 << 20),

    CONNECTIONS_PER_ADDRESS("connectionsPerAddressMax", 2_048),
    /** Connections from one trusted proxy, which uses one connection for each call. */
    CONNECTIONS_PER_PROXY("connectionsPerProxyMax", 10_240),
    CONNECTIONS("connectionsMax", 12_288);

    private final String displayName;
    private final int max;

    Limit(String displayName, int max) {
        this.displayName = displayName;
        this.max = max;
    }

    /** Returns the name of the limit as it appears in errors, the log and metrics. */
    public String text() {
        return displayName;
    }

    public int max() {
        return max;
    }
}
