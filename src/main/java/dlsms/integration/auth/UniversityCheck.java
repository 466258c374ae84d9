package dlsms.integration.auth;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.TokenErrorResponse;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.net.ssl.SSLException;

/** Checks the library's OpenID Connect client registration at the university's account service. */
public final class UniversityCheck implements SignInCheck {

    /** A placeholder redirect URI. A token request needs one, even with a made-up code. */
    private static final URI ANY_ADDRESS = URI.create("https://localhost/sign-in/done");

    /** The error codes for an unknown client or a wrong client secret. Keycloak returns the second one. */
    private static final Set<String> UNKNOWN_CLIENT =
            Set.of(OAuth2Error.INVALID_CLIENT.getCode(), OAuth2Error.UNAUTHORIZED_CLIENT.getCode());

    private final UniversityClient client;
    private final UniversityService service;

    public UniversityCheck(UniversityClient client) {
        this.client = client;
        this.service = new UniversityService(client);
    }

    @Override
    public String subject() {
        return "OpenID Connect at " + client.issuer();
    }

    @Override
    public Findings run() {
        var found = new Findings();
        try {
            checkMetadata(service.provider(), found);
            if (!service.hasKeys()) {
                found.problems().add("the service has no keys for signatures");
            }
            checkClient(found);
        } catch (SSLException e) {
            found.problems()
                    .add("the service's certificate is not accepted: " + e.getMessage() + ". --oidc-ca names the file"
                            + " with the certificate of the authority that signed it");
        } catch (IOException e) {
            // The OIDC client library also throws IOException for a status other than 200.
            boolean hasAnswered = String.valueOf(e.getMessage()).contains("Status code");
            found.problems().add(hasAnswered ? wrongIssuer(e) : "the service does not answer: " + e);
        } catch (GeneralException e) {
            found.problems().add(wrongIssuer(e));
        }
        return found;
    }

    private String wrongIssuer(Exception e) {
        return e.getMessage() + ". --oidc must be the service's own name for itself, its issuer, to which"
                + " /.well-known/openid-configuration can be added";
    }

    private void checkMetadata(OIDCProviderMetadata provider, Findings found) throws GeneralException, IOException {
        List<CodeChallengeMethod> challenges = provider.getCodeChallengeMethods();
        if (challenges != null && !challenges.contains(CodeChallengeMethod.S256)) {
            found.problems().add("the service does not support PKCE with S256");
        }
        List<JWSAlgorithm> signatures = provider.getIDTokenJWSAlgs();
        if (signatures != null && signatures.stream().noneMatch(JWSAlgorithm.Family.SIGNATURE::contains)) {
            found.problems().add("the service signs ID tokens only with " + signatures + ", choose RS256 there");
        }
        if (provider.getClaims() != null) {
            Set<String> unlisted = new TreeSet<>(client.claims().names());
            unlisted.removeAll(provider.getClaims());
            if (!unlisted.isEmpty()) {
                found.notes()
                        .add("the service does not list " + unlisted + " among its claims. Make sure that it sends"
                                + " them with the scopes " + client.scopes());
            }
        }
        if (!service.asksForPasswordsAgain()) {
            found.notes()
                    .add("the service can't ask for the password again, so nobody can sign in with it at the form"
                            + " in the hall");
        }
        found.notes()
                .add("register https://YOUR-SITE/sign-in/done there as redirect URI"
                        + (provider.getEndSessionEndpointURI() == null
                                ? ""
                                : ", also for the way back from signing out"));
    }

    /**
     * Tests the client credentials by requesting a token with a made-up code. Services check the client before they
     * refuse the code.
     */
    private void checkClient(Findings found) throws GeneralException, IOException {
        var grant = new AuthorizationCodeGrant(new AuthorizationCode(), ANY_ADDRESS, new CodeVerifier());
        var answer = service.tokens(grant);
        if (answer.indicatesSuccess()) {
            found.problems().add("the service gives tokens for codes that it has not made");
            return;
        }
        TokenErrorResponse refused = answer.toErrorResponse();
        String code = String.valueOf(refused.getErrorObject().getCode());
        if (UNKNOWN_CLIENT.contains(code) || refused.getErrorObject().getHTTPStatusCode() == 401) {
            found.problems()
                    .add("the service does not accept the client '" + client.id() + "' "
                            + (client.secret().isPresent()
                                    ? "with the secret in --oidc-secret-file"
                                    : "without a secret")
                            + " (" + code + "): see --oidc-client and --oidc-secret-file");
        } else {
            found.notes().add("the service knows the client '" + client.id() + "'");
        }
    }
}
