package dlsms.core.model;

import dlsms.core.model.value.StableHash;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The picture and the text descriptions of an area or a seat. There can be a picture without descriptions, or
 * descriptions without a picture.
 *
 * @param descriptions the descriptions by language tag
 */
public record Picture(File file, SortedMap<String, String> descriptions) {

    public static final Picture NONE = new Picture(File.NONE, Collections.emptySortedMap());

    /** The maximum file size, chosen so that the Base64-encoded file fits into an ordinary HTTP request. */
    public static final int FILE_BYTES_MAX = 700_000;

    /** The limit on the sum of the sizes of all picture files in the library. */
    public static final int TOTAL_BYTES_MAX = 500_000_000;

    public static final int DESCRIPTIONS_MAX = 25;

    public Picture {
        descriptions = Collections.unmodifiableSortedMap(new TreeMap<>(descriptions));
    }

    /**
     * The metadata of a picture file, held in memory. Its {@link Content} is only on disk.
     *
     * @param hash the SHA-256 hash of the content, in hexadecimal
     */
    public record File(String hash, int bytes, int width, int height) {

        public static final File NONE = new File("", 0, 0, 0);

        public boolean exists() {
            return !hash.isEmpty();
        }

        /**
         * Returns the picture's width divided by its longer side, which determines the shape of the floor plan. Returns
         * 1 if there is no picture, because the plan is then square.
         */
        public double relativeWidth() {
            return width >= height ? 1 : (double) width / height;
        }

        public double relativeHeight() {
            return height >= width ? 1 : (double) height / width;
        }
    }

    public record Content(String mediaType, ByteBuffer bytes) {

        public static final Content NONE = new Content("", ByteBuffer.allocate(0));

        /**
         * Returns a view of the buffer with an independent read position, so that reading from it doesn't change this
         * record.
         */
        @Override
        public ByteBuffer bytes() {
            return bytes.asReadOnlyBuffer();
        }
    }

    public record Upload(File file, Content content) {

        /** An empty upload, which removes the current file. */
        public static final Upload NONE = new Upload(File.NONE, Content.NONE);
    }

    /**
     * A change to a picture.
     *
     * @param upload the new file; empty to keep the current file
     * @param descriptions the new descriptions by language tag; an empty string removes the description in that
     *     language
     */
    public record Change(Optional<Upload> upload, SortedMap<String, String> descriptions) {

        public Change {
            descriptions = Collections.unmodifiableSortedMap(new TreeMap<>(descriptions));
        }

        public Picture applyTo(Picture before) {
            return new Picture(
                    upload.map(Upload::file).orElse(before.file()),
                    PlaceDetails.Change.merge(before.descriptions(), descriptions));
        }
    }

    public boolean isEmpty() {
        return !file.exists() && descriptions.isEmpty();
    }

    /** Adds the picture to the hash. Adds nothing if it is empty. */
    public void hashInto(StableHash hash) {
        if (!isEmpty()) {
            hash.add(file.hash()).add(file.bytes()).add(file.width()).add(file.height());
            descriptions.forEach((language, text) -> hash.add(language).add(text));
        }
    }
}
