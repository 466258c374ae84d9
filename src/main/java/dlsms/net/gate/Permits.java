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

    private final Map<CallerAddress, AddressUsage> usageByAddress = new ConcurrentHashMap<>();
    private final Map<Limit, LongAdder> refusalCounts = new EnumMap<>(Limit.class);
    private final BoundedCount calls = new BoundedCount(Limit.CALLS);
    private final BoundedCount anonymousCalls = new BoundedCount(Limit.OPEN_CALLS);
    private final BoundedCount watches = new BoundedCount(Limit.WATCHES);
    private final BoundedCount liveStreams = new BoundedCount(Limit.LIVE);
    private final BoundedCount pictureDownloads = new BoundedCount(Limit.PICTURE_DOWNLOADS);
    private final BoundedCount connections;
    private final AtomicLong bytesHeld = new AtomicLong();
    private final AtomicLong anonymousBytes = new AtomicLong();
    private final AtomicLong uploadBytes = new AtomicLong();

    /** @param openFilesMax number of files that the process may open; half of them are for connections */
    Permits(long openFilesMax) {
        connections = new BoundedCount(Limit.CONNECTIONS, (int) Math.min(Limit.CONNECTIONS.max(), openFilesMax / 2));
        for (Limit limit : Limit.values()) {
            refusalCounts.put(limit, new LongAdder());
        }
    }

    /** The purpose of a stream. */
    public enum Kind {
        /** A call that requires a token. */
        CALL,
        /** A call that requires no token, such as sign-in. */
        ANONYMOUS_CALL,
        /** A long-lived stream that needs no token. */
        WATCH,
        /** A long-lived stream that needs a token. */
        LIVE,
        /** A call that requires a token and carries a large file. */
        UPLOAD;

        boolean isAnonymous() {
            return this == ANONYMOUS_CALL || this == WATCH;
        }
    }

    /** The counters of one address. */
    static final class AddressUsage {

        private final CallerAddress address;
        private final BoundedCount calls = new BoundedCount(Limit.CALLS_PER_ADDRESS);
        private final BoundedCount anonymousCalls = new BoundedCount(Limit.OPEN_CALLS_PER_ADDRESS);
        private final BoundedCount watches = new BoundedCount(Limit.WATCHES_PER_ADDRESS);
        private final BoundedCount liveStreams = new BoundedCount(Limit.LIVE_PER_ADDRESS);
        private final BoundedCount connections = new BoundedCount(Limit.CONNECTIONS_PER_ADDRESS);
        private final BoundedCount proxyConnections = new BoundedCount(Limit.CONNECTIONS_PER_PROXY);
        private final AtomicLong bytesHeld = new AtomicLong();
        private int referenceCount;

        private AddressUsage(CallerAddress address) {
            this.address = address;
        }
    }

    /**
     * Takes a permit for a connection. Even a refused permit must be released.
     *
     * @param isProxy whether the connection may carry calls from many addresses
     */
    Permit acquireConnection(CallerAddress address, boolean isProxy) {
        AddressUsage usage = retainUsage(address);
        var counters = List.of(isProxy ? usage.proxyConnections : usage.connections, connections);
        return acquire(usage, counters, Kind.CALL, Optional.empty());
    }

    /** Takes a permit to which only the byte limits apply. */
    Permit acquireRead(CallerAddress address) {
        return acquire(retainUsage(address), List.of(), Kind.ANONYMOUS_CALL, Optional.empty());
    }

    /** Takes a permit to which only the limit on uploaded bytes applies. */
    public Permit acquireUpload() {
        return acquire(retainUsage(CallerAddress.UNKNOWN), List.of(), Kind.UPLOAD, Optional.empty());
    }

    /** Takes a permit to send a picture over gRPC. Even a refused permit must be released. */
    public Permit acquirePictureDownload() {
        return acquire(retainUsage(CallerAddress.UNKNOWN), List.of(pictureDownloads), Kind.CALL, Optional.empty());
    }

    /**
     * Takes a permit for a stream. Even a refused permit must be released.
     *
     * @param connectionWatches the connection's counter of watch streams, if known
     */
    Permit acquireStream(Kind kind, CallerAddress address, Optional<BoundedCount> connectionWatches) {
        AddressUsage usage = retainUsage(address);
        return acquire(
                usage,
                countersFor(kind, usage, connectionWatches),
                kind,
                kind == Kind.UPLOAD ? Optional.empty() : reachedByteLimit(usage, kind));
    }

    private List<BoundedCount> countersFor(Kind kind, AddressUsage usage, Optional<BoundedCount> connectionWatches) {
        return switch (kind) {
            case CALL, UPLOAD -> List.of(usage.calls, calls);
            case LIVE -> List.of(usage.liveStreams, liveStreams);
            case ANONYMOUS_CALL -> List.of(usage.anonymousCalls, anonymousCalls, usage.calls, calls);
            case WATCH -> {
                var counters = new ArrayList<BoundedCount>(3);
                connectionWatches.ifPresent(counters::add);
                counters.add(usage.watches);
                counters.add(watches);
                yield counters;
            }
        };
    }

    private Permit acquire(AddressUsage usage, List<BoundedCount> counters, Kind kind, Optional<Limit> byteLimit) {
        Optional<Limit> reachedLimit = byteLimit;
        int acquiredCount = 0;
        while (reachedLimit.isEmpty() && acquiredCount < counters.size()) {
            if (counters.get(acquiredCount).tryAcquire()) {
                acquiredCount += 1;
            } else {
                reachedLimit = Optional.of(counters.get(acquiredCount).limit());
            }
        }
        if (reachedLimit.isPresent()) {
            counters.subList(0, acquiredCount).forEach(BoundedCount::release);
            refusalCounts.get(reachedLimit.get()).increment();
        }
        return new Permit(this, usage, reachedLimit.isPresent() ? List.of() : counters, kind, reachedLimit);
    }

    /** Returns the byte limit that is reached, if any. */
    Optional<Limit> reachedByteLimit(AddressUsage usage, Kind kind) {
        if (kind == Kind.UPLOAD) {
            return Optional.of(Limit.UPLOAD_BYTES).filter(limit -> uploadBytes.get() > limit.max());
        }
        if (usage.bytesHeld.get() > Limit.BYTES_PER_ADDRESS.max()) {
            return Optional.of(Limit.BYTES_PER_ADDRESS);
        }
        if (kind.isAnonymous() && anonymousBytes.get() > Limit.OPEN_BYTES.max()) {
            return Optional.of(Limit.OPEN_BYTES);
        }
        return bytesHeld.get() > Limit.BYTES.max() ? Optional.of(Limit.BYTES) : Optional.empty();
    }

    void addBytes(AddressUsage usage, Kind kind, long delta) {
        if (kind == Kind.UPLOAD) {
            uploadBytes.addAndGet(delta);
            return;
        }
        usage.bytesHeld.addAndGet(delta);
        bytesHeld.addAndGet(delta);
        if (kind.isAnonymous()) {
            anonymousBytes.addAndGet(delta);
        }
    }

    private AddressUsage retainUsage(CallerAddress address) {
        return usageByAddress.compute(address, (key, existingUsage) -> {
            AddressUsage usage = existingUsage == null ? new AddressUsage(key) : existingUsage;
            usage.referenceCount += 1;
            return usage;
        });
    }

    void release(AddressUsage usage) {
        usageByAddress.computeIfPresent(usage.address, (key, existingUsage) -> {
            existingUsage.referenceCount -= 1;
            return existingUsage.referenceCount == 0 ? null : existingUsage;
        });
    }

    void recordRefusal(Limit limit) {
        refusalCounts.get(limit).increment();
    }

    /** Returns the global limit that currently blocks all callers, if any. */
    public Optional<Limit> reachedGlobalLimit() {
        if (bytesHeld.get() > Limit.BYTES.max()) {
            return Optional.of(Limit.BYTES);
        }
        if (calls.isFull()) {
            return Optional.of(Limit.CALLS);
        }
        return connections.isFull() ? Optional.of(Limit.CONNECTIONS) : Optional.empty();
    }

    public int calls() {
        return calls.count();
    }

    public int watches() {
        return watches.count();
    }

    /** Returns the number of long-lived authenticated streams. */
    public int liveStreamCount() {
        return liveStreams.count();
    }

    public int connections() {
        return connections.count();
    }

    public long bytesHeld() {
        return bytesHeld.get();
    }

    /** Returns the number of addresses that hold a permit. */
    public int addresses() {
        return usageByAddress.size();
    }

    /** Returns the number of refusals caused by this limit since startup. */
    public long refusals(Limit limit) {
        return refusalCounts.get(limit).sum();
    }
}
