package dlsms.core.model.value;

/** Limits the length of an error message, which may quote input of any length. */
public final class Excerpt {

    /** Keeps an error within gRPC's 8 KiB of trailers, which hold its text twice, even if it isn't ASCII. */
    private static final int CHARS_MAX = 500;

    private Excerpt() {}

    /** Omits the middle of a long text. The end is kept, because it often explains what is wrong with the quotation. */
    public static String of(String text) {
        if (text.length() <= CHARS_MAX) {
            return text;
        }
        int half = CHARS_MAX / 2;
        int headEnd = Character.isLowSurrogate(text.charAt(half)) ? half - 1 : half;
        int tailStart = text.length() - half;
        return text.substring(0, headEnd) + "…"
                + text.substring(Character.isLowSurrogate(text.charAt(tailStart)) ? tailStart + 1 : tailStart);
    }
}
