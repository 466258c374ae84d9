package dlsms.integration.cache;

/** Converts answers to bytes and back. Thread-safe. */
public interface AnswerCodec<T> {

    byte[] encode(T value);

    /** @throws IllegalArgumentException if the bytes don't come from {@link #encode} */
    T decode(byte[] bytes);

    /** Returns the approximate heap size of a value, in bytes. */
    long heapBytes(T value);
}
