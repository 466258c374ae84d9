package dlsms.net.gate;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * Tracks usage of the public port, per address and in total. An address's counters are dropped when its last permit is
 * released, so memory use is bounded by the number of connections and calls. Thread-safe.
 */
public final class Permits {

    private final Map<CallerAddress, Share> shares = new ConcurrentHashMap<>();
    private final Map<Limit, LongAdder> refused = new EnumMap<>(Limit.class);
    private final BoundedCount calls = new BoundedCount(Limit.CALLS);
    private final BoundedCount openCalls = new BoundedCount(Limit.OPEN_CALLS);
    private final BoundedCount watches = new BoundedCount(Limit.WATCHES);
    private final BoundedCount live = new BoundedCount(Limit.LIVE);
    private final BoundedCount pictureDownloads = new BoundedCount(Limit.PICTURE_DOWNLOADS);
    private final BoundedCount connections;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong openBytes = new AtomicLong();
    private final AtomicLong uploadBytes = new AtomicLong();

    /** @param files number of files that the process may open; half of them are for connections */
    Permits(long files) {
        connections = new BoundedCount(Limit.CONNECTIONS, (int) Math.min(Limit.CONNECTIONS.max(), files / 2));
        for (Limit limit : Limit.values()) {
            refused.put(limit, new LongAdder());
        }
    }

    /** The purpose of a stream. */
    public enum Kind {
        /** A call that requires a token. */
        CALL,
        /** A call that requires no token, such as sign-in. */
        OPEN_CALL,
        /** A long-lived stream that needs no token. */
        WATCH,
        /** A long-lived stream that needs a token. */
        LIVE,
        /** A call that requires a token and carries a large file. */
        UPLOAD;

        boolean isOpen() {
            return this == OPEN_CALL || this == WATCH;
        }
    }

    /** The counters of one address. */
    static final class Share {

        private final CallerAddress address;
        private final BoundedCount calls = new BoundedCount(Limit.CALLS_PER_ADDRESS);
        private final BoundedCount openCalls = new BoundedCount(Limit.OPEN_CALLS_PER_ADDRESS);
        private final BoundedCount watches = new BoundedCount(Limit.WATCHES_PER_ADDRESS);
        private final BoundedCount live = new BoundedCount(Limit.LIVE_PER_ADDRESS);
        private final BoundedCount connections = new BoundedCount(Limit.CONNECTIONS_PER_ADDRESS);
        private final BoundedCount proxyConnections = new BoundedCount(Limit.CONNECTIONS_PER_PROXY);
        private final AtomicLong bytes = new AtomicLong();
        private int holders;

        private Share(CallerAddress address) {
            this.address = address;
        }
    }

    /**
     * Takes a permit for a connection. Even a refused permit must be released.
     *
     * @param isProxy whether the connection may carry calls from many addresses
     */
    Permit connect(CallerAddress address, boolean isProxy) {
        Share share = share(address);
        var bounds = List.of(isProxy ? share.proxyConnections : share.connections, connections);
        return take(share, bounds, Kind.CALL, Optional.empty());
    }

    /** Takes a permit to which only the byte limits apply. */
    Permit read(CallerAddress address) {
        return take(share(address), List.of(), Kind.OPEN_CALL, Optional.empty());
    }

    /** Takes a permit to which only the limit on uploaded bytes applies. */
    public Permit upload() {
        return take(share(CallerAddress.UNKNOWN), List.of(), Kind.UPLOAD, Optional.empty());
    }

    /** Takes a permit to send a picture over gRPC. Even a refused permit must be released. */
    public Permit pictureDownload() {
        return take(share(CallerAddress.UNKNOWN), List.of(pictureDownloads), Kind.CALL, Optional.empty());
    }

    /**
     * Takes a permit for a stream. Even a refused permit must be released.
     *
     * @param watchesOfConnection the connection's counter of watch streams, if known
     */
    Permit begin(Kind kind, CallerAddress address, Optional<BoundedCount> watchesOfConnection) {
        Share share = share(address);
        return take(
                share,
                bounds(kind, share, watchesOfConnection),
                kind,
                kind == Kind.UPLOAD ? Optional.empty() : reachedBytes(share, kind));
    }

    private List<BoundedCount> bounds(Kind kind, Share share, Optional<BoundedCount> watchesOfConnection) {
        return switch (kind) {
            case CALL, UPLOAD -> List.of(share.calls, calls);
            case LIVE -> List.of(share.live, live);
            case OPEN_CALL -> List.of(share.openCalls, openCalls, share.calls, calls);
            case WATCH -> {
                var bounds = new ArrayList<BoundedCount>(3);
                watchesOfConnection.ifPresent(bounds::add);
                bounds.add(share.watches);
                bounds.add(watches);
                yield bounds;
            }
        };
    }

    private Permit take(Share share, List<BoundedCount> bounds, Kind kind, Optional<Limit> full) {
        Optional<Limit> reached = full;
        int taken = 0;
        while (reached.isEmpty() && taken < bounds.size()) {
            if (bounds.get(taken).take()) {
                taken += 1;
            } else {
                reached = Optional.of(bounds.get(taken).limit());
            }
        }
        if (reached.isPresent()) {
            bounds.subList(0, taken).forEach(BoundedCount::giveBack);
            refused.get(reached.get()).increment();
        }
        return new Permit(this, share, reached.isPresent() ? List.of() : bounds, kind, reached);
    }

    /** Returns the byte limit that is reached, if any. */
    Optional<Limit> reachedBytes(Share share, Kind kind) {
        if (kind == Kind.UPLOAD) {
            return Optional.of(Limit.UPLOAD_BYTES).filter(limit -> uploadBytes.get() > limit.max());
        }
        if (share.bytes.get() > Limit.BYTES_PER_ADDRESS.max()) {
            return Optional.of(Limit.BYTES_PER_ADDRESS);
        }
        if (kind.isOpen() && openBytes.get() > Limit.OPEN_BYTES.max()) {
            return Optional.of(Limit.OPEN_BYTES);
        }
        return bytes.get() > Limit.BYTES.max() ? Optional.of(Limit.BYTES) : Optional.empty();
    }

    void hold(Share share, Kind kind, long more) {
        if (kind == Kind.UPLOAD) {
            uploadBytes.addAndGet(more);
            return;
        }
        share.bytes.addAndGet(more);
        bytes.addAndGet(more);
        if (kind.isOpen()) {
            openBytes.addAndGet(more);
        }
    }

    private Share share(CallerAddress address) {
        return shares.compute(address, (key, known) -> {
            Share share = known == null ? new Share(key) : known;
            share.holders += 1;
            return share;
        });
    }

    void release(Share share) {
        shares.computeIfPresent(share.address, (key, known) -> {
            known.holders -= 1;
            return known.holders == 0 ? null : known;
        });
    }

    void refusedFor(Limit limit) {
        refused.get(limit).increment();
    }

    /** Returns the global limit that currently blocks all callers, if any. */
    public Optional<Limit> fullFor() {
        if (bytes.get() > Limit.BYTES.max()) {
            return Optional.of(Limit.BYTES);
        }
        if (calls.isFull()) {
            return Optional.of(Limit.CALLS);
        }
        return connections.isFull() ? Optional.of(Limit.CONNECTIONS) : Optional.empty();
    }

    public int calls() {
        return calls.taken();
    }

    public int watches() {
        return watches.taken();
    }

    /** Returns the number of long-lived authenticated streams. */
    public int live() {
        return live.taken();
    }

    public int connections() {
        return connections.taken();
    }

    public long bytesHeld() {
        return bytes.get();
    }

    /** Returns the number of addresses that hold a permit. */
    public int addresses() {
        return shares.size();
    }

    /** Returns the number of refusals caused by this limit since startup. */
    public long refused(Limit limit) {
        return refused.get(limit).sum();
    }
}
