package dlsms.integration.auth;

import dlsms.core.seat.value.UserId;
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
 * Secret names for the sessions of people who came from a CAS server. With such a name the server says that somebody
 * has signed out there, so no node needs to remember tickets. Thread-safe.
 */
public final class CasSessions {

    /** No token lives longer. */
    private static final Duration LIFETIME = Tokens.LIFETIME;

    private static final Pattern NAME = Pattern.compile("([0-9]{1,9})-([0-9]{1,12})-[0-9a-f]{64}");

    private final Supplier<List<byte[]>> secrets;
    private final InstantSource clock;

    /** @param secrets the token secrets: the first one signs, all verify */
    CasSessions(Supplier<List<byte[]>> secrets, InstantSource clock) {
        this.secrets = secrets;
        this.clock = clock;
    }

    /** Empty if there is no secret yet. */
    public Optional<String> name(UserId user) {
        String session = user.value() + "-" + clock.instant().plus(LIFETIME).getEpochSecond();
        return secrets.get().stream().findFirst().map(secret -> signed(session, secret));
    }

    private static String signed(String session, byte[] secret) {
        return session + "-" + HexFormat.of().formatHex(Hmac.of(secret, "cas session\n" + session));
    }

    /** Returns whose session it is. Empty if no node made the name, or the session is over. */
    public Optional<UserId> user(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches() || clock.instant().isAfter(Instant.ofEpochSecond(Long.parseLong(parts.group(2))))) {
            return Optional.empty();
        }
        byte[] shown = name.getBytes(StandardCharsets.US_ASCII);
        String session = parts.group(1) + "-" + parts.group(2);
        return secrets.get().stream()
                .map(secret -> signed(session, secret).getBytes(StandardCharsets.US_ASCII))
                .filter(own -> MessageDigest.isEqual(own, shown))
                .findFirst()
                .map(own -> new UserId(Integer.parseInt(parts.group(1))));
    }
}
