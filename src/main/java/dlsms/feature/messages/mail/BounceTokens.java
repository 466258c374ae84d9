package dlsms.feature.messages.mail;

import dlsms.core.model.User;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.delivery.RecipientAddresses;
import dlsms.integration.auth.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates and verifies signed tokens that identify an email's recipient. The token is sent in a header, which mail
 * servers quote in their delivery reports. A valid token therefore proves that the report's sender has seen the email.
 * Without a token, anybody could forge a report. Thread-safe.
 */
public final class BounceTokens {

    static final String HEADER = "X-Seats-Recipient";

    /** How long a token is accepted. Mail servers usually give up on an email after five days. */
    static final int AGE_DAYS_MAX = 14;

    private static final int SIGNATURE_BYTES = 16;
    private static final Pattern TOKEN_FORMAT = Pattern.compile("([1-9][0-9]{0,8})\\.([0-9]{1,9})\\.[0-9a-f]+");

    private final Supplier<byte[]> secret;
    private final Supplier<Instant> clock;

    public BounceTokens(Supplier<byte[]> secret, Supplier<Instant> clock) {
        this.secret = secret;
        this.clock = clock;
    }

    String create(UserId user, String address) {
        return create(user, address, today());
    }

    /** Returns the user identified by the token, without verifying the signature. */
    static Optional<UserId> parseUserId(String token) {
        return Optional.of(TOKEN_FORMAT.matcher(token))
                .filter(Matcher::matches)
                .map(parts -> new UserId(Integer.parseInt(parts.group(1))));
    }

    /** Returns whether the token is from a recent email to the user's current address. */
    boolean isValidFor(String token, User user) {
        Matcher parts = TOKEN_FORMAT.matcher(token);
        if (!parts.matches()) {
            return false;
        }
        long day = Long.parseLong(parts.group(2));
        byte[] expected = create(user.id(), RecipientAddresses.email(user), day).getBytes(StandardCharsets.UTF_8);
        return today() - day <= AGE_DAYS_MAX && MessageDigest.isEqual(expected, token.getBytes(StandardCharsets.UTF_8));
    }

    private String create(UserId user, String address, long day) {
        String payload = user.value() + "." + day + ".";
        return payload
                + HexFormat.of().formatHex(Hmac.of(secret.get(), "bounce " + payload + address), 0, SIGNATURE_BYTES);
    }

    private long today() {
        return ChronoUnit.DAYS.between(Instant.EPOCH, clock.get());
    }
}
