package dlsms.core.seat.state;

import dlsms.core.seat.Picture;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the areas and seats that use each picture file. Not thread-safe. */
public final class PictureUses {

    private final SortedMap<String, Integer> byHash = new TreeMap<>();
    private long bytes;

    PictureUses() {}

    void replace(Picture before, Picture after) {
        count(before.file(), -1);
        count(after.file(), 1);
    }

    private void count(Picture.File file, int change) {
        if (file.exists()) {
            byHash.merge(file.hash(), change, (uses, more) -> uses + more == 0 ? null : uses + more);
            bytes += (long) change * file.bytes();
        }
    }

    /** Returns the hashes of the files in use. */
    public Set<String> hashes() {
        return Collections.unmodifiableSet(byHash.keySet());
    }

    /** Returns the total size. A file counts once for each use. */
    public long bytes() {
        return bytes;
    }
}
