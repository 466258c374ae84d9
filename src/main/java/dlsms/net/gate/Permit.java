package dlsms.net.gate;

import java.util.List;
import java.util.Optional;

/** The share of the public port that a connection or a stream uses until it returns the permit. Thread-safe. */
public final class Permit {

    /** Each stream may always use this much. */
    private static final long BYTES_FREE = 64 << 10;

    private final Permits permits;
    private final Permits.Share share;
    private final List<BoundedCount> bounds;
    private final boolean isOpen;
    private final Optional<Limit> refusedFor;
    private long bytes;
    private boolean over;

    Permit(
            Permits permits,
            Permits.Share share,
            List<BoundedCount> bounds,
            boolean isOpen,
            Optional<Limit> refusedFor) {
        this.permits = permits;
        this.share = share;
        this.bounds = bounds;
        this.isOpen = isOpen;
        this.refusedFor = refusedFor;
    }

    /** The limit that was reached. Then the caller must be refused, and this permit must still be given back. */
    public Optional<Limit> refusedFor() {
        return refusedFor;
    }

    /** Records that the stream has received or sent more bytes. They count as used until the stream ends. */
    public synchronized void hold(long more) {
        if (!over) {
            bytes += more;
            permits.hold(share, isOpen, more);
        }
    }

    /** Whether this stream uses much while a limit of bytes is reached. */
    public boolean isTooLarge() {
        return tooLargeFor().isPresent();
    }

    /** The reached limit of bytes, if this stream uses much. */
    public synchronized Optional<Limit> tooLargeFor() {
        Optional<Limit> reached = over || bytes <= BYTES_FREE ? Optional.empty() : permits.reachedBytes(share, isOpen);
        reached.ifPresent(permits::refusedFor);
        return reached;
    }

    /** Returns everything. Further calls have no effect. */
    public synchronized void giveBack() {
        if (!over) {
            over = true;
            permits.hold(share, isOpen, -bytes);
            bounds.forEach(BoundedCount::giveBack);
            permits.release(share);
        }
    }
}
