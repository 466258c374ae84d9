package dlsms.core.statemachine;

import dlsms.core.storage.LatestTimeReset;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * Maps recent requests to the log entries that applied them, using a FIFO queue with a hash index, at about 20 bytes
 * per request. Stores only the log index, the request id's hash and the time stamp in seconds, so the caller must check
 * for hash collisions. Not thread-safe.
 *
 * <p>A busy day has millions of requests, too many for a map of objects in a small heap. Disk lookups would cost
 * microseconds per request and cause constant compaction.
 */
final class RequestTable {

    private static final int SLOTS_MIN = 1_024;
    private static final long UNSIGNED_INT_MAX = 0xFFFF_FFFFL;

    // The queue, as three ring buffers whose size is a power of two. Only the low 32 bits of a log index are stored.
    private int[] hashes = new int[SLOTS_MIN];
    private int[] logIndexes = new int[SLOTS_MIN];
    private int[] stampSeconds = new int[SLOTS_MIN];
    private int head;
    private int size;
    private long newestIndex;
    private LatestTimeReset latestTimeReset = LatestTimeReset.NEVER;

    // The hash table, with linear probing and twice the ring's size. Each element is a ring slot plus 1, or 0 if empty.
    private int[] buckets = new int[2 * SLOTS_MIN];

    int size() {
        return size;
    }

    /** Returns the log index of the oldest request, or empty if the table is empty. */
    OptionalLong oldestIndex() {
        return size == 0 ? OptionalLong.empty() : OptionalLong.of(logIndexAt(head));
    }

    /** Caps existing requests' time stamps at the new time, so that they are not retained for too long. */
    void onTimeSetBack(LatestTimeReset timeReset) {
        latestTimeReset = timeReset;
    }

    /** Adds a request. Indexes must increase, and stamps must not decrease except after {@link #onTimeSetBack}. */
    void add(int hash, long index, long stampMicros) {
        if (size == hashes.length) {
            grow();
        }
        int slot = (head + size) & (hashes.length - 1);
        hashes[slot] = hash;
        logIndexes[slot] = (int) index;
        stampSeconds[slot] = (int) toSeconds(stampMicros);
        size += 1;
        newestIndex = index;
        addToTable(slot);
    }

    /** Returns the log index of the request that has this hash and whose index satisfies {@code matches}. */
    OptionalLong find(int hash, LongPredicate matches) {
        for (int bucket = homeBucket(hash); buckets[bucket] != 0; bucket = nextBucket(bucket)) {
            int slot = buckets[bucket] - 1;
            if (hashes[slot] == hash && matches.test(logIndexAt(slot))) {
                return OptionalLong.of(logIndexAt(slot));
            }
        }
        return OptionalLong.empty();
    }

    /**
     * Removes the requests stamped {@code retentionSeconds} or more before {@code nowMicros}, compared in whole
     * seconds.
     */
    void expire(long nowMicros, long retentionSeconds) {
        while (size > 0 && toSeconds(nowMicros) - oldestStampSeconds() >= retentionSeconds) {
            removeFromTable(head);
            head = (head + 1) & (hashes.length - 1);
            size -= 1;
        }
    }

    private long oldestStampSeconds() {
        long second = Integer.toUnsignedLong(stampSeconds[head]);
        return logIndexAt(head) <= latestTimeReset.index()
                ? Math.min(second, toSeconds(latestTimeReset.stampMicros()))
                : second;
    }

    private static long toSeconds(long micros) {
        return Math.clamp(Math.floorDiv(micros, 1_000_000L), 0, UNSIGNED_INT_MAX);
    }

    // Restores a full log index from its low 32 bits. This is unambiguous, because every index in the table is within
    // 2^32 of the newest index.
    private long logIndexAt(int slot) {
        return newestIndex - Integer.toUnsignedLong((int) newestIndex - logIndexes[slot]);
    }

    private void addToTable(int slot) {
        int bucket = homeBucket(hashes[slot]);
        while (buckets[bucket] != 0) {
            bucket = nextBucket(bucket);
        }
        buckets[bucket] = slot + 1;
    }

    private void removeFromTable(int slot) {
        int hole = homeBucket(hashes[slot]);
        while (buckets[hole] != slot + 1) {
            hole = nextBucket(hole);
        }
        // Backward-shift deletion: move each following element into the hole if its probe sequence passes the hole.
        for (int bucket = nextBucket(hole); buckets[bucket] != 0; bucket = nextBucket(bucket)) {
            int distanceFromHome = (bucket - homeBucket(hashes[buckets[bucket] - 1])) & (buckets.length - 1);
            int distanceFromHole = (bucket - hole) & (buckets.length - 1);
            if (distanceFromHome >= distanceFromHole) {
                buckets[hole] = buckets[bucket];
                hole = bucket;
            }
        }
        buckets[hole] = 0;
    }

    private int homeBucket(int hash) {
        return hash & (buckets.length - 1);
    }

    private int nextBucket(int bucket) {
        return (bucket + 1) & (buckets.length - 1);
    }

    private void grow() {
        hashes = growRing(hashes);
        logIndexes = growRing(logIndexes);
        stampSeconds = growRing(stampSeconds);
        head = 0;
        buckets = new int[2 * hashes.length];
        for (int slot = 0; slot < size; slot++) {
            addToTable(slot);
        }
    }

    private int[] growRing(int[] ring) {
        int[] newRing = Arrays.copyOfRange(ring, head, head + 2 * ring.length);
        System.arraycopy(ring, 0, newRing, ring.length - head, head);
        return newRing;
    }
}
