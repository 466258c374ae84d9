package dlsms.integration.auth;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.UserId;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates secret, signed names for the sessions of users who signed in through CAS. The CAS server's sign-out request
 * contains this name, so nodes don't have to store tickets. Thread-safe.
 */
public final class CasSessions {

    /** A session name's lifetime, which is the same as a token's. */
    private static final Duration LIFETIME = Tokens.LIFETIME;

    private static final int EPOCH_SECONDS_DIGITS_MAX = 12;
    private static final Pattern NAME_PATTERN = Pattern.compile("([0-9]{1,9})-([0-9]{1,12}|[0-9]{16,18})-[0-9a-f]{64}");

    private final Supplier<List<byte[]>> secrets;
    private final InstantSource clock;

    /** @param secrets the token secrets; the first is used for signing, and all are used for verifying */
    CasSessions(Supplier<List<byte[]>> secrets, InstantSource clock) {
        this.secrets = secrets;
        this.clock = clock;
    }

    /** A session, identified by its user and the time of the sign-in. */
    public record Session(UserId user, Instant signIn) {}

    /** Creates the name of a session. Returns empty if there is no secret yet. */
    public Optional<String> createName(Session casSession) {
        Instant end = casSession.signIn().plus(LIFETIME);
        String session = casSession.user().value() + "-" + Micros.of(end);
        return secrets.get().stream().findFirst().map(secret -> sign(session, secret));
    }

    private static String sign(String session, byte[] secret) {
        return session + "-" + HexFormat.of().formatHex(Hmac.of(secret, "cas session\n" + session));
    }

    /** Returns the session with this name, or empty if the name is forged or has expired. */
    public Optional<Session> verify(String name) {
        Matcher parts = NAME_PATTERN.matcher(name);
        if (!parts.matches() || clock.instant().isAfter(parseExpiry(parts))) {
            return Optional.empty();
        }
        byte[] nameBytes = name.getBytes(StandardCharsets.US_ASCII);
        String session = parts.group(1) + "-" + parts.group(2);
        return secrets.get().stream()
                .map(secret -> sign(session, secret).getBytes(StandardCharsets.US_ASCII))
                .filter(expected -> MessageDigest.isEqual(expected, nameBytes))
                .findFirst()
                .map(expected -> new Session(
                        new UserId(Integer.parseInt(parts.group(1))),
                        parseExpiry(parts).minus(LIFETIME)));
    }

    /** Also reads whole seconds, which the names that a CAS server holds may contain. */
    private static Instant parseExpiry(Matcher parts) {
        long number = Long.parseLong(parts.group(2));
        return parts.group(2).length() > EPOCH_SECONDS_DIGITS_MAX
                ? Micros.toInstant(number)
                : Instant.ofEpochSecond(number);
    }
}
