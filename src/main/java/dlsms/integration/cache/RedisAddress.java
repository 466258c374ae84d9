package dlsms.integration.cache;

import io.lettuce.core.RedisURI;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A Redis address in the form {@code redis://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE]}, or {@code rediss://…} for TLS.
 * {@link #toString} never includes the password.
 */
public final class RedisAddress {

    private static final String SYNTAX = "redis://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE] or rediss://...";
    private static final String TLS_SCHEME = "rediss";
    private static final int DATABASE_DIGITS_MAX = 4;

    private final URI url;
    private final Optional<String> user;
    private final Optional<String> password;
    private final Optional<Path> caFile;

    private RedisAddress(URI url, Optional<String> user, Optional<String> password, Optional<Path> caFile) {
        this.url = url;
        this.user = user;
        this.password = password;
        this.caFile = caFile;
    }

    /**
     * @param password a password that isn't in the URL
     * @throws IllegalArgumentException describes the problem without quoting the URL, which may contain a secret
     */
    public static RedisAddress of(String text, Optional<String> password) {
        URI url = parseUrl(text);
        String[] credentials =
                Optional.ofNullable(url.getRawUserInfo()).orElse("").split(":", 2);
        Optional<String> user = urlDecode(credentials[0]);
        Optional<String> urlPassword = credentials.length == 2 ? urlDecode(credentials[1]) : Optional.empty();
        if (urlPassword.isPresent() && password.isPresent()) {
            throw new IllegalArgumentException("there are two passwords: one in the URL, one in the file");
        }
        if (user.isPresent() && urlPassword.isEmpty() && password.isEmpty()) {
            throw new IllegalArgumentException("there is a user without a password");
        }
        return new RedisAddress(url, user, urlPassword.or(() -> password), Optional.empty());
    }

    /**
     * Returns a copy that trusts the given certificate authority for TLS.
     *
     * @throws IllegalArgumentException if the address doesn't use TLS
     */
    public RedisAddress withCaFile(Path certificate) {
        if (!url.getScheme().equals(TLS_SCHEME)) {
            throw new IllegalArgumentException("only " + TLS_SCHEME + "://... speaks TLS");
        }
        return new RedisAddress(url, user, password, Optional.of(certificate));
    }

    Optional<Path> caFile() {
        return caFile;
    }

    private static URI parseUrl(String text) {
        try {
            URI url = new URI(text);
            boolean isSchemeValid = "redis".equals(url.getScheme()) || TLS_SCHEME.equals(url.getScheme());
            String path = Optional.ofNullable(url.getRawPath()).orElse("");
            boolean isDatabaseValid = path.matches("/?|/[0-9]{1," + DATABASE_DIGITS_MAX + "}");
            boolean isPortValid = url.getPort() == -1 || (url.getPort() >= 1 && url.getPort() <= 65_535);
            if (isSchemeValid && url.getHost() != null && isPortValid && isDatabaseValid && url.getQuery() == null) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Ignore the exception, because its message would contain the password.
        }
        throw new IllegalArgumentException("must be " + SYNTAX);
    }

    private static Optional<String> urlDecode(String part) {
        return Optional.of(URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8))
                .filter(text -> !text.isEmpty());
    }

    /** @param handshakeTimeout time limit for establishing a connection */
    RedisURI toRedisUri(Duration handshakeTimeout) {
        var uri = RedisURI.Builder.redis(host(), port())
                .withSsl(url.getScheme().equals(TLS_SCHEME))
                .withDatabase(database())
                .withTimeout(handshakeTimeout);
        if (user.isPresent()) {
            uri.withAuthentication(user.get(), password.orElse(""));
        } else {
            password.ifPresent(uri::withPassword);
        }
        return uri.build();
    }

    private String host() {
        String host = url.getHost();
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    private int port() {
        return url.getPort() == -1 ? RedisURI.DEFAULT_REDIS_PORT : url.getPort();
    }

    private int database() {
        String digits = Optional.ofNullable(url.getRawPath()).orElse("").replace("/", "");
        return digits.isEmpty() ? 0 : Integer.parseInt(digits);
    }

    @Override
    public String toString() {
        return url.getScheme() + "://" + url.getHost() + ":" + port() + "/" + database();
    }
}
