package dlsms.integration.auth;

import dlsms.core.model.value.TypedText;
import dlsms.core.model.value.UserId;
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
    private static final Duration TIME_STEP = Duration.ofMinutes(30);

    private static final int CODE_MODULUS = 1_000_000;

    /** The maximum number of accounts that each rate limiter tracks. */
    private static final int TRACKED_ACCOUNTS_MAX = 50_000;

    private final Supplier<byte[]> secret;
    private final RateLimiter<UserId> sendLimiter;
    private final RateLimiter<UserId> wrongCodeLimiter;

    /** The per-account rate limits, with their names in docs/api/api.md. */
    public enum Limit {
        /** The limit on codes sent. */
        SENT("emailCodesMax", 5, Duration.ofMinutes(10)),
        /** The limit on wrong codes entered. */
        WRONG("wrongEmailCodesMax", 10, Duration.ofMinutes(1));

        private final String apiName;
        private final int burstMax;
        private final Duration refillInterval;

        Limit(String apiName, int burstMax, Duration refillInterval) {
            this.apiName = apiName;
            this.burstMax = burstMax;
            this.refillInterval = refillInterval;
        }

        public String apiName() {
            return apiName;
        }
    }

    /**
     * @param secret the cluster's secret
     * @param nanoClock a clock like {@link System#nanoTime}
     */
    public EmailCodes(Supplier<byte[]> secret, LongSupplier nanoClock) {
        this.secret = secret;
        this.sendLimiter =
                new RateLimiter<>(nanoClock, Limit.SENT.burstMax, Limit.SENT.refillInterval, TRACKED_ACCOUNTS_MAX);
        this.wrongCodeLimiter =
                new RateLimiter<>(nanoClock, Limit.WRONG.burstMax, Limit.WRONG.refillInterval, TRACKED_ACCOUNTS_MAX);
    }

    /** Returns the account's remaining wait under this limit, or 0 if it is not rate-limited. */
    public long waitMillis(Limit limit, UserId user) {
        return limiter(limit).waitMillis(user);
    }

    /** Counts one event against the account's limit. */
    public void consume(Limit limit, UserId user) {
        limiter(limit).consume(user);
    }

    /** Reverses {@link #consume}. */
    public void refund(Limit limit, UserId user) {
        limiter(limit).refund(user);
    }

    private RateLimiter<UserId> limiter(Limit limit) {
        return switch (limit) {
            case SENT -> sendLimiter;
            case WRONG -> wrongCodeLimiter;
        };
    }

    /** Returns the current six-digit verification code for this user and email address. */
    public String code(UserId user, String email, Instant now) {
        return code(user, email, now.getEpochSecond() / TIME_STEP.toSeconds());
    }

    private String code(UserId user, String email, long step) {
        byte[] mac = Hmac.of(secret.get(), "mail code\n" + user + "\n" + TypedText.clean(email) + "\n" + step);
        return "%06d".formatted(Long.remainderUnsigned(ByteBuffer.wrap(mac).getLong(), CODE_MODULUS));
    }

    /** Returns whether the typed code is valid for this user and email address. Ignores whitespace. */
    public boolean isValid(UserId user, String email, String enteredCode, Instant now) {
        String digits = enteredCode.replaceAll("\\s", "");
        return constantTimeEquals(code(user, email, now), digits)
                | constantTimeEquals(code(user, email, now.minus(TIME_STEP)), digits);
    }

    private static boolean constantTimeEquals(String code, String enteredCode) {
        return MessageDigest.isEqual(
                code.getBytes(StandardCharsets.US_ASCII), enteredCode.getBytes(StandardCharsets.UTF_8));
    }
}
