package dlsms.core.model.value;

/** A 64-bit hash of a sequence of numbers and strings that is stable across processes. It is not cryptographic. */
public final class StableHash {

    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private long state = MULTIPLIER;

    public StableHash add(long value) {
        state = Long.rotateLeft(state ^ mix(value), 27) * MULTIPLIER + 1;
        return this;
    }

    public StableHash add(boolean value) {
        return add(value ? 1 : 0);
    }

    public StableHash add(String text) {
        add(text.length());
        for (int i = 0; i < text.length(); i++) {
            add(text.charAt(i));
        }
        return this;
    }

    public StableHash add(byte[] bytes) {
        add(bytes.length);
        for (byte value : bytes) {
            add(value);
        }
        return this;
    }

    public long value() {
        return mix(state);
    }

    /** Spreads each bit of {@code value} over all bits of the result. */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 32)) * 0xD6E8FEB86659FD93L;
        mixed = (mixed ^ (mixed >>> 29)) * 0xA0761D6478BD642FL;
        return mixed ^ (mixed >>> 32);
    }
}
