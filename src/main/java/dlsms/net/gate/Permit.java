package dlsms.net.gate;

import java.util.List;
import java.util.Optional;

/** A connection's or stream's share of the public port's capacity, held until released. Thread-safe. */
public final class Permit {

    /** The number of bytes that each stream may hold even when a byte limit is reached. */
    private static final long GUARANTEED_BYTES_PER_STREAM = 64 << 10;

    private final Permits permits;
    private final Permits.AddressUsage usage;
    private final List<BoundedCount> counters;
    private final Permits.Kind kind;
    private final Optional<Limit> refusingLimit;
    private long bytesHeld;
    private boolean isReleased;

    Permit(
            Permits permits,
            Permits.AddressUsage usage,
            List<BoundedCount> counters,
            Permits.Kind kind,
            Optional<Limit> refusingLimit) {
        this.permits = permits;
        this.usage = usage;
        this.counters = counters;
        this.kind = kind;
        this.refusingLimit = refusingLimit;
    }

    /**
     * Returns the limit that was reached, if any. If there is one, the caller must be refused, but this permit must
     * still be released.
     */
    public Optional<Limit> refusingLimit() {
        return refusingLimit;
    }

    /** Records that the stream has received or sent more bytes. They count as used until the stream ends. */
    public synchronized void addBytes(long byteCount) {
        if (!isReleased) {
            bytesHeld += byteCount;
            permits.addBytes(usage, kind, byteCount);
        }
    }

    /**
     * Returns whether this stream must be refused because of its size: a byte limit has been reached, and the stream
     * holds more than {@link #GUARANTEED_BYTES_PER_STREAM}.
     */
    public boolean isTooLarge() {
        return exceededByteLimit().isPresent();
    }

    /**
     * Returns the byte limit that has been reached, if any. A stream that holds at most {@link
     * #GUARANTEED_BYTES_PER_STREAM} is exempt, and always gets an empty result.
     */
    public synchronized Optional<Limit> exceededByteLimit() {
        Optional<Limit> reachedLimit = isReleased || bytesHeld <= GUARANTEED_BYTES_PER_STREAM
                ? Optional.empty()
                : permits.reachedByteLimit(usage, kind);
        reachedLimit.ifPresent(permits::recordRefusal);
        return reachedLimit;
    }

    /** Releases the permit and its bytes. Further calls have no effect. */
    public synchronized void release() {
        if (!isReleased) {
            isReleased = true;
            permits.addBytes(usage, kind, -bytesHeld);
            counters.forEach(BoundedCount::release);
            permits.release(usage);
        }
    }
}
