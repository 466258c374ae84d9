package dlsms.tier;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Annotations that move a test class or method out of the quick tier (docs/contributing/testing.md). A test without one
 * runs in {@code bin/check} and {@code mvn test}. Each annotation has two tags, because jqwik ignores Jupiter's.
 */
public final class Tier {

    private Tier() {}

    /** Runs in {@code bin/check --all}: the test is slow, or needs a browser, a server or node processes. */
    @Tag("all")
    @net.jqwik.api.Tag("all")
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD})
    public @interface All {}

    /** Runs only in {@code bin/check --release}, even if the test also has {@link All}. */
    @Tag("release")
    @net.jqwik.api.Tag("release")
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD})
    public @interface Release {}

    /**
     * Returns how many trials or rows a repetitive test uses. {@code bin/check} and {@code --all} use a fraction of the
     * full number; {@code --release}, {@code bin/test} and {@code bin/properties} use all.
     */
    public static int repetitions(int full) {
        return Math.ceilDiv(full, Integer.getInteger("dlsms.repetitionDivisor", 1));
    }

    /**
     * Fails if called in the quick tier. Code that starts a browser or a server calls this, so that a missing
     * annotation is also noticed on a machine that has the program.
     */
    public static void requireSlowTier(String program) {
        if (Boolean.getBoolean("dlsms.quickTier")) {
            throw new IllegalStateException(
                    "the quick tier must not start " + program + ": annotate the test with @Tier.All");
        }
    }
}
