package dlsms.integration.auth;

import dlsms.core.seat.value.TypedText;
import dlsms.core.seat.value.UserId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Creates and checks email verification codes. A code is derived from the cluster's secret, the account, the address
 * and the time, so every node can check it without storing anything. Thread-safe.
 */
public final class EmailCodes {

    /** The minimum lifetime of a code. The maximum is twice as long. */
    private static final Duration STEP = Duration.ofMinutes(30);

    private static final int CODES = 1_000_000;

    /** The maximum number of accounts that each rate limiter tracks. */
    private static final int KEYS_MAX = 50_000;

    private final Supplier<byte[]> secret;
    private final RateLimiter<UserId> sent;
    private final RateLimiter<UserId> wrong;

    /** The per-account rate limits, with their names in docs/api/api.md. */
    public enum Limit {
        /** The limit on codes sent. */
        SENT("emailCodesMax", 5, Duration.ofMinutes(10)),
        /** The limit on wrong codes entered. */
        WRONG("wrongEmailCodesMax", 10, Duration.ofMinutes(1));

        private final String text;
        private final int atOnce;
        private final Duration each;

        Limit(String text, int atOnce, Duration each) {
            this.text = text;
            this.atOnce = atOnce;
            this.each = each;
        }

        public String text() {
            return text;
        }
    }

    /**
     * @param secret the cluster's secret
     * @param nanoClock a clock like {@link System#nanoTime}
     */
    public EmailCodes(Supplier<byte[]> secret, LongSupplier nanoClock) {
        this.secret = secret;
        this.sent = new RateLimiter<>(nanoClock, Limit.SENT.atOnce, Limit.SENT.each, KEYS_MAX);
        this.wrong = new RateLimiter<>(nanoClock, Limit.WRONG.atOnce, Limit.WRONG.each, KEYS_MAX);
    }

    /** Returns the account's remaining wait under this limit, or 0 if it is not rate-limited. */
    public long waitMillis(Limit limit, UserId user) {
        return limiter(limit).waitMillis(user);
    }

    /** Counts one event against the account's limit. */
    public void count(Limit limit, UserId user) {
        limiter(limit).spend(user);
    }

    /** Reverses {@link #count}. */
    public void refund(Limit limit, UserId user) {
        limiter(limit).refund(user);
    }

    private RateLimiter<UserId> limiter(Limit limit) {
        return switch (limit) {
            case SENT -> sent;
            case WRONG -> wrong;
        };
    }

    /** Returns the current six-digit verification code for this user and email address. */
    public String code(UserId user, String email, Instant now) {
        return code(user, email, now.getEpochSecond() / STEP.toSeconds());
    }

    private String code(UserId user, String email, long step) {
        byte[] mac = Hmac.of(secret.get(), "mail code\n" + user + "\n" + TypedText.clean(email) + "\n" + step);
        return "%06d".formatted(Long.remainderUnsigned(ByteBuffer.wrap(mac).getLong(), CODES));
    }

    /** Returns whether the typed code is valid for this user and email address. Ignores whitespace. */
    public boolean isCode(UserId user, String email, String typed, Instant now) {
        String digits = typed.replaceAll("\\s", "");
        return isSame(code(user, email, now), digits) | isSame(code(user, email, now.minus(STEP)), digits);
    }

    private static boolean isSame(String code, String typed) {
        return MessageDigest.isEqual(code.getBytes(StandardCharsets.US_ASCII), typed.getBytes(StandardCharsets.UTF_8));
    }
}
