package dlsms.core.model.state;

import dlsms.core.model.Picture;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the areas and seats that use each picture file. Not thread-safe. */
public final class PictureUsage {

    private final SortedMap<String, Integer> useCountByHash = new TreeMap<>();
    private long totalBytes;

    PictureUsage() {}

    void replace(Picture before, Picture after) {
        adjustCount(before.file(), -1);
        adjustCount(after.file(), 1);
    }

    private void adjustCount(Picture.File file, int change) {
        if (file.exists()) {
            useCountByHash.merge(
                    file.hash(), change, (useCount, delta) -> useCount + delta == 0 ? null : useCount + delta);
            totalBytes += (long) change * file.bytes();
        }
    }

    /** Returns the hashes of the files in use. */
    public Set<String> hashes() {
        return Collections.unmodifiableSet(useCountByHash.keySet());
    }

    /** Returns the total size. A file counts once for each use. */
    public long totalBytes() {
        return totalBytes;
    }
}
