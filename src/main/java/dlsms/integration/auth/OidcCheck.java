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
public final class OidcCheck implements SignInCheck {

    /** A placeholder redirect URI. A token request needs one, even with a made-up code. */
    private static final URI PLACEHOLDER_REDIRECT_URI = URI.create("https://localhost/sign-in/done");

    /** The error codes for an unknown client or a wrong client secret. Keycloak returns the second one. */
    private static final Set<String> INVALID_CLIENT_CODES =
            Set.of(OAuth2Error.INVALID_CLIENT.getCode(), OAuth2Error.UNAUTHORIZED_CLIENT.getCode());

    private final OidcClientConfig config;
    private final OidcProviderClient providerClient;

    public OidcCheck(OidcClientConfig config) {
        this.config = config;
        this.providerClient = new OidcProviderClient(config);
    }

    @Override
    public String description() {
        return "OpenID Connect at " + config.issuer();
    }

    @Override
    public Findings run() {
        var findings = new Findings();
        try {
            checkMetadata(providerClient.metadata(), findings);
            if (!providerClient.hasKeys()) {
                findings.problems().add("the service has no keys for signatures");
            }
            checkClient(findings);
        } catch (SSLException e) {
            findings.problems()
                    .add("the service's certificate is not accepted: " + e.getMessage() + ". --oidc-ca names the file"
                            + " with the certificate of the authority that signed it");
        } catch (IOException e) {
            // The OIDC client library also throws IOException for a status other than 200.
            boolean hasAnswered = String.valueOf(e.getMessage()).contains("Status code");
            findings.problems().add(hasAnswered ? wrongIssuerMessage(e) : "the service does not answer: " + e);
        } catch (GeneralException e) {
            findings.problems().add(wrongIssuerMessage(e));
        }
        return findings;
    }

    private String wrongIssuerMessage(Exception e) {
        return e.getMessage() + ". --oidc must be the service's own name for itself, its issuer, to which"
                + " /.well-known/openid-configuration can be added";
    }

    private void checkMetadata(OIDCProviderMetadata provider, Findings findings) throws GeneralException, IOException {
        List<CodeChallengeMethod> challenges = provider.getCodeChallengeMethods();
        if (challenges != null && !challenges.contains(CodeChallengeMethod.S256)) {
            findings.problems().add("the service does not support PKCE with S256");
        }
        List<JWSAlgorithm> signingAlgorithms = provider.getIDTokenJWSAlgs();
        if (signingAlgorithms != null
                && signingAlgorithms.stream().noneMatch(JWSAlgorithm.Family.SIGNATURE::contains)) {
            findings.problems()
                    .add("the service signs ID tokens only with " + signingAlgorithms + ", choose RS256 there");
        }
        if (provider.getClaims() != null) {
            Set<String> unlistedClaims = new TreeSet<>(config.claimMapping().mappedClaimNames());
            unlistedClaims.removeAll(provider.getClaims());
            if (!unlistedClaims.isEmpty()) {
                findings.notes()
                        .add("the service does not list " + unlistedClaims
                                + " among its claims. Make sure that it sends" + " them with the scopes "
                                + config.scopes());
            }
        }
        if (!providerClient.supportsReauthentication()) {
            findings.notes()
                    .add("the service can't ask for the password again, so nobody can sign in with it at the form"
                            + " in the hall");
        }
        findings.notes()
                .add("register https://YOUR-SITE/sign-in/done there as redirect URI"
                        + (provider.getEndSessionEndpointURI() == null
                                ? ""
                                : ", also for the way back from signing out"));
    }

    /**
     * Tests the client credentials by requesting a token with a made-up code. Services check the client before they
     * refuse the code.
     */
    private void checkClient(Findings findings) throws GeneralException, IOException {
        var grant = new AuthorizationCodeGrant(new AuthorizationCode(), PLACEHOLDER_REDIRECT_URI, new CodeVerifier());
        var response = providerClient.requestTokens(grant);
        if (response.indicatesSuccess()) {
            findings.problems().add("the service gives tokens for codes that it has not made");
            return;
        }
        TokenErrorResponse errorResponse = response.toErrorResponse();
        String code = String.valueOf(errorResponse.getErrorObject().getCode());
        if (INVALID_CLIENT_CODES.contains(code)
                || errorResponse.getErrorObject().getHTTPStatusCode() == 401) {
            findings.problems()
                    .add("the service does not accept the client '" + config.clientId() + "' "
                            + (config.secret().isPresent()
                                    ? "with the secret in --oidc-secret-file"
                                    : "without a secret")
                            + " (" + code + "): see --oidc-client and --oidc-secret-file");
        } else {
            findings.notes().add("the service knows the client '" + config.clientId() + "'");
        }
    }
}
