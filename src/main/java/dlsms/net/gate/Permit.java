package dlsms.net.gate;

import java.util.List;
import java.util.Optional;

/** A connection's or stream's share of the public port's capacity, held until released. Thread-safe. */
public final class Permit {

    /** The number of bytes that each stream may hold even when a byte limit is reached. */
    private static final long BYTES_FREE = 64 << 10;

    private final Permits permits;
    private final Permits.Share share;
    private final List<BoundedCount> bounds;
    private final Permits.Kind kind;
    private final Optional<Limit> refusedFor;
    private long bytes;
    private boolean over;

    Permit(
            Permits permits,
            Permits.Share share,
            List<BoundedCount> bounds,
            Permits.Kind kind,
            Optional<Limit> refusedFor) {
        this.permits = permits;
        this.share = share;
        this.bounds = bounds;
        this.kind = kind;
        this.refusedFor = refusedFor;
    }

    /**
     * Returns the limit that was reached, if any. If there is one, the caller must be refused, but this permit must
     * still be released.
     */
    public Optional<Limit> refusedFor() {
        return refusedFor;
    }

    /** Records that the stream has received or sent more bytes. They count as used until the stream ends. */
    public synchronized void hold(long more) {
        if (!over) {
            bytes += more;
            permits.hold(share, kind, more);
        }
    }

    /** Returns whether this stream holds more than its free allowance while a byte limit is reached. */
    public boolean isTooLarge() {
        return tooLargeFor().isPresent();
    }

    /** Returns the byte limit that is reached, if any, provided that this stream holds more than its free allowance. */
    public synchronized Optional<Limit> tooLargeFor() {
        Optional<Limit> reached = over || bytes <= BYTES_FREE ? Optional.empty() : permits.reachedBytes(share, kind);
        reached.ifPresent(permits::refusedFor);
        return reached;
    }

    /** Releases the permit and its bytes. Further calls have no effect. */
    public synchronized void giveBack() {
        if (!over) {
            over = true;
            permits.hold(share, kind, -bytes);
            bounds.forEach(BoundedCount::giveBack);
            permits.release(share);
        }
    }
}
