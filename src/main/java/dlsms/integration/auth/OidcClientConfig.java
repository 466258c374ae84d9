package dlsms.integration.auth;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/**
 * The library's OpenID Connect client registration at the university's account service.
 *
 * @param secret the client secret, or empty if the service needs none
 * @param scopes the scopes to request
 * @param socketFactory a socket factory that trusts the service's certificate, or empty for Java's default trust store
 */
public record OidcClientConfig(
        URI issuer,
        String clientId,
        Optional<String> secret,
        List<String> scopes,
        ClaimMapping claimMapping,
        Optional<SSLSocketFactory> socketFactory) {

    /** The default scopes. */
    public static final String DEFAULT_SCOPES = "openid profile";

    public OidcClientConfig {
        scopes = List.copyOf(scopes);
    }

    /** @throws IllegalArgumentException if the {@code openid} scope, which is required for an ID token, is missing */
    public static List<String> parseScopes(String text) {
        List<String> scopes = List.of(text.strip().split("[ ,]+"));
        if (!scopes.contains("openid")) {
            throw new IllegalArgumentException("must contain openid, such as '" + DEFAULT_SCOPES + " email'");
        }
        return scopes;
    }

    @Override
    public String toString() {
        return clientId + " at " + issuer;
    }
}
