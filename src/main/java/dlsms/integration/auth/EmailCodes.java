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
 * Codes that are sent to a mail address, so that users can show that they read the mails there. A code follows from the
 * cluster's secret, the account, the address and the time. So every node can check it, and none is stored. Thread-safe.
 */
public final class EmailCodes {

    /** A code is valid for this time at least, and for twice as long at most. */
    private static final Duration STEP = Duration.ofMinutes(30);

    private static final int CODES = 1_000_000;

    /** The accounts that are remembered for each limit. */
    private static final int KEYS_MAX = 50_000;

    private final Supplier<byte[]> secret;
    private final RateLimiter<UserId> sent;
    private final RateLimiter<UserId> wrong;

    /** Limits of each account, by their names in docs/api/api.md. */
    public enum Limit {
        /** Codes that are sent. */
        SENT("emailCodesMax", 5, Duration.ofMinutes(10)),
        /** Wrong codes. */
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

    /** @param secret the cluster's secret @param nanoClock a clock like {@link System#nanoTime} */
    public EmailCodes(Supplier<byte[]> secret, LongSupplier nanoClock) {
        this.secret = secret;
        this.sent = new RateLimiter<>(nanoClock, Limit.SENT.atOnce, Limit.SENT.each, KEYS_MAX);
        this.wrong = new RateLimiter<>(nanoClock, Limit.WRONG.atOnce, Limit.WRONG.each, KEYS_MAX);
    }

    /** Returns after how long the account may use another code, as far as this limit is concerned; 0 if it may now. */
    public long waitMillis(Limit limit, UserId user) {
        return limiter(limit).waitMillis(user);
    }

    /** Counts one more. */
    public void count(Limit limit, UserId user) {
        limiter(limit).spend(user);
    }

    private RateLimiter<UserId> limiter(Limit limit) {
        return switch (limit) {
            case SENT -> sent;
            case WRONG -> wrong;
        };
    }

    /** The code of six digits that shows at {@code now} that the address belongs to the user. */
    public String code(UserId user, String email, Instant now) {
        return code(user, email, now.getEpochSecond() / STEP.toSeconds());
    }

    private String code(UserId user, String email, long step) {
        byte[] mac = Hmac.of(secret.get(), "mail code\n" + user + "\n" + TypedText.clean(email) + "\n" + step);
        return "%06d".formatted(Long.remainderUnsigned(ByteBuffer.wrap(mac).getLong(), CODES));
    }

    /** Whether the code was sent to this address for this user. Blanks in it don't matter. */
    public boolean isCode(UserId user, String email, String typed, Instant now) {
        String digits = typed.replaceAll("\\s", "");
        return isSame(code(user, email, now), digits) | isSame(code(user, email, now.minus(STEP)), digits);
    }

    private static boolean isSame(String code, String typed) {
        return MessageDigest.isEqual(code.getBytes(StandardCharsets.US_ASCII), typed.getBytes(StandardCharsets.UTF_8));
    }
}
