package dlsms.integration.auth;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/**
 * How the library is registered at the university's account service.
 *
 * @param secret empty if the service needs none
 * @param scopes what the library asks for
 * @param connections trusts the service's certificate; empty: as Java does
 */
public record UniversityClient(
        URI issuer,
        String id,
        Optional<String> secret,
        List<String> scopes,
        UniversityClaims claims,
        Optional<SSLSocketFactory> connections) {

    /** The default scopes. */
    public static final String USUAL_SCOPES = "openid profile";

    public UniversityClient {
        scopes = List.copyOf(scopes);
    }

    /** @throws IllegalArgumentException if {@code openid} is missing, without which no service sends an ID token */
    public static List<String> scopes(String text) {
        List<String> scopes = List.of(text.strip().split("[ ,]+"));
        if (!scopes.contains("openid")) {
            throw new IllegalArgumentException("must contain openid, such as '" + USUAL_SCOPES + " email'");
        }
        return scopes;
    }

    @Override
    public String toString() {
        return id + " at " + issuer;
    }
}
