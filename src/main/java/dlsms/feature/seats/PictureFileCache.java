package dlsms.feature.seats;

import com.google.api.HttpBody;
import com.google.protobuf.ByteString;
import dlsms.core.model.Picture;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Lets concurrent downloads of a picture share one disk read and one copy in memory. Thread-safe. */
final class PictureFileCache {

    private final Function<String, Optional<Picture.Content>> diskReader;
    private final LongSupplier version;
    private final Map<String, Copy> entriesByHash = new HashMap<>();

    /** @param version the value of the cache's version counter when the file was last found on disk */
    private record Copy(WeakReference<HttpBody> file, long version) {}

    /** @param version supplies a counter that changes whenever a picture file may have been deleted from disk */
    PictureFileCache(Function<String, Optional<Picture.Content>> diskReader, LongSupplier version) {
        this.diskReader = diskReader;
        this.version = version;
    }

    /** Returns the file with this hash. Blocks while any caller reads the disk. */
    synchronized Optional<HttpBody> get(String hash) {
        long currentVersion = version.getAsLong();
        Optional<HttpBody> cachedFile = Optional.ofNullable(entriesByHash.get(hash))
                .map(copy -> copy.file().get());
        if (cachedFile.isPresent() && entriesByHash.get(hash).version() == currentVersion) {
            return cachedFile;
        }
        entriesByHash.values().removeIf(copy -> copy.file().refersTo(null));
        Optional<HttpBody> file = diskReader.apply(hash).map(content -> cachedFile.orElseGet(() -> body(content)));
        file.ifPresent(found -> entriesByHash.put(hash, new Copy(new WeakReference<>(found), currentVersion)));
        return file;
    }

    private static HttpBody body(Picture.Content content) {
        return HttpBody.newBuilder()
                .setContentType(content.mediaType())
                .setData(ByteString.copyFrom(content.bytes()))
                .build();
    }
}
