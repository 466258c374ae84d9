package dlsms.integration.cache;

/** Converts answers to bytes and back. Thread-safe. */
public interface Codec<T> {

    byte[] encode(T value);

    /** @throws IllegalArgumentException if the bytes don't come from {@link #encode} */
    T decode(byte[] bytes);

    /** Returns the approximate memory of a value. */
    long heapBytes(T value);
}
