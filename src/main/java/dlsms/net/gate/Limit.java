package dlsms.net.gate;

/**
 * What callers of the public port may use at a time. Limits per address come first, so that a caller that uses too much
 * is refused before others are. docs/api/api.md lists them by these names.
 */
public enum Limit {
    /** Running calls of one address: half of the total. */
    CALLS_PER_ADDRESS("callsPerAddressMax", 4_096),
    CALLS("callsMax", 8_192),

    /** Calls of methods that need no token, such as a log-in that never ends. */
    OPEN_CALLS_PER_ADDRESS("openCallsPerAddressMax", 1_024),
    OPEN_CALLS("openCallsMax", 4_096),

    /**
     * Streams that the caller may keep open, such as Watch of the health service, and reflection. They don't count as
     * calls.
     */
    WATCHES_PER_CONNECTION("watchesPerConnectionMax", 16),
    WATCHES_PER_ADDRESS("watchesPerAddressMax", 128),
    WATCHES("watchesMax", 1_024),

    /** Streams that need a token, such as the live seats of a branch. A whole campus may share one address. */
    LIVE_PER_ADDRESS("livePerAddressMax", 6_000),
    LIVE("liveMax", 8_000),

    /** Bytes of unfinished requests and answers; mostly answers that callers don't read. */
    BYTES_PER_ADDRESS("bytesHeldPerAddressMax", 24 << 20),
    /** Bytes of methods that need no token, and of watches. */
    OPEN_BYTES("openBytesHeldMax", 32 << 20),
    BYTES("bytesHeldMax", 64 << 20),

    CONNECTIONS_PER_ADDRESS("connectionsPerAddressMax", 2_048),
    /** A proxy uses one connection for each call. */
    CONNECTIONS_PER_PROXY("connectionsPerProxyMax", 8_192),
    CONNECTIONS("connectionsMax", 10_240);

    private final String text;
    private final int max;

    Limit(String text, int max) {
        this.text = text;
        this.max = max;
    }

    /** The name for callers, log and metrics. */
    public String text() {
        return text;
    }

    public int max() {
        return max;
    }
}
