package dlsms.integration.projection;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * Maps row ids to 64-bit fingerprints of the rows' text. At eight bytes per row, millions fit in a node's heap. Not
 * thread-safe.
 */
final class RowFingerprints {

    private static final int CHUNK_BITS = 10;
    private static final long ABSENT = 0;

    private final TreeMap<Integer, long[]> chunks = new TreeMap<>();

    void put(int id, String text) {
        getOrCreateChunk(id)[offsetInChunk(id)] = fingerprint(text);
    }

    void remove(int id) {
        getOrCreateChunk(id)[offsetInChunk(id)] = ABSENT;
    }

    /** Removes all rows whose id is less than {@code id}. */
    void removeBefore(int id) {
        chunks.headMap(id >> CHUNK_BITS).clear();
        Arrays.fill(getOrCreateChunk(id), 0, offsetInChunk(id), ABSENT);
    }

    /** Removes the row, and returns whether its fingerprint matched the text. */
    boolean removeAndCompare(int id, String text) {
        boolean isMatch = getOrCreateChunk(id)[offsetInChunk(id)] == fingerprint(text);
        remove(id);
        return isMatch;
    }

    /** Returns at most {@code max} ids of the remaining rows, lowest first. */
    List<Integer> remainingIds(int max) {
        var ids = new ArrayList<Integer>();
        chunks.forEach((number, chunk) -> {
            for (int i = 0; i < chunk.length && ids.size() < max; i++) {
                if (chunk[i] != ABSENT) {
                    ids.add((number << CHUNK_BITS) + i);
                }
            }
        });
        return ids;
    }

    /** Returns the number of remaining rows. */
    long size() {
        return chunks.values().stream()
                .flatMapToLong(Arrays::stream)
                .filter(fingerprint -> fingerprint != ABSENT)
                .count();
    }

    private long[] getOrCreateChunk(int id) {
        return chunks.computeIfAbsent(id >> CHUNK_BITS, number -> new long[1 << CHUNK_BITS]);
    }

    private static int offsetInChunk(int id) {
        return id & (1 << CHUNK_BITS) - 1;
    }

    // Computes FNV-1a with a final mixing step, because rows often differ in only a few digits.
    private static long fingerprint(String text) {
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001B3L;
        }
        hash = (hash ^ (hash >>> 32)) * 0x9E3779B97F4A7C15L;
        return hash == ABSENT ? 1 : hash;
    }
}
