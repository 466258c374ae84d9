package dlsms.feature.imports.table;

import dlsms.engine.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/**
 * Maps keys to row numbers in a fraction of a {@code HashMap}'s memory, by keeping only a 64-bit hash of each key. The
 * chance of any collision in the largest table is below one in 100 million. Not thread-safe.
 */
final class RowsByKey {

    private final MessageDigest digest = Sha256.digest();
    private long[] hashes = new long[16];
    private int[] rows = new int[16]; // 0 marks a free slot
    private int size;

    /** Returns the key's row number, or 0 if the key is unknown. */
    int get(String key) {
        return rows[findSlot(hash(key))];
    }

    /** Returns the row number of the first known key, or 0 if all are unknown. */
    int getFirstMatch(List<String> keys) {
        return keys.stream()
                .mapToInt(this::get)
                .filter(row -> row > 0)
                .findFirst()
                .orElse(0);
    }

    /**
     * Adds a key unless it is known.
     *
     * @param row a positive number
     * @return the key's earlier row number, or 0 if it is new
     */
    int putIfAbsent(String key, int row) {
        long hash = hash(key);
        int existingRow = rows[findSlot(hash)];
        if (existingRow == 0) {
            store(hash, row);
            size += 1;
            if (size > rows.length / 4 * 3) {
                grow();
            }
        }
        return existingRow;
    }

    private long hash(String key) {
        return ByteBuffer.wrap(digest.digest(key.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    private int findSlot(long hash) {
        int slot = Math.floorMod(hash, rows.length);
        while (rows[slot] != 0 && hashes[slot] != hash) {
            slot = (slot + 1) % rows.length;
        }
        return slot;
    }

    private void store(long hash, int row) {
        int slot = findSlot(hash);
        hashes[slot] = hash;
        rows[slot] = row;
    }

    private void grow() {
        long[] oldHashes = hashes;
        int[] oldRows = rows;
        hashes = new long[2 * oldRows.length];
        rows = new int[2 * oldRows.length];
        for (int index = 0; index < oldRows.length; index++) {
            if (oldRows[index] != 0) {
                store(oldHashes[index], oldRows[index]);
            }
        }
    }
}
