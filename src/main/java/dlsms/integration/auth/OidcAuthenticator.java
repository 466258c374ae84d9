package dlsms.integration.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs users in through the university's account service, using the OpenID Connect authorization code flow with PKCE.
 * Blocking calls run on separate threads. Thread-safe.
 */
public final class OidcAuthenticator {

    /** The path on this site that redirects browsers to the account service. */
    public static final String SIGN_IN_PATH = "/sign-in";

    private static final Logger LOG = LoggerFactory.getLogger(OidcAuthenticator.class);

    /**
     * The maximum time since the user entered the password, for sign-ins in which the service must ask for it again.
     * Allows for clock skew and for pages that the service shows before it redirects back.
     */
    private static final Duration REAUTHENTICATION_AGE_MAX = Duration.ofMinutes(10);

    /** Entra ID's optional claim that identifies an account in a sign-out, so that the user needn't select it. */
    private static final String LOGOUT_HINT_CLAIM = "login_hint";

    private final OidcClientConfig config;
    private final OidcProviderClient providerClient;
    private final BlockingCallRunner callRunner = new BlockingCallRunner();

    public OidcAuthenticator(OidcClientConfig config) {
        this.config = config;
        this.providerClient = new OidcProviderClient(config);
    }

    /** Thrown when a sign-in is refused. The message is for the log, not for the user. */
    public static final class Refused extends Exception {

        private static final long serialVersionUID = 1;

        Refused(String message) {
            super(message);
        }
    }

    /** The state of one sign-in attempt, which the browser keeps while the user is at the account service. */
    public record SignInAttempt(String state, String nonce, String codeVerifier) {

        public static SignInAttempt create() {
            return new SignInAttempt(new State().getValue(), new Nonce().getValue(), new CodeVerifier().getValue());
        }
    }

    /**
     * A person who has signed in at the account service.
     *
     * @param idToken the ID token, which identifies the session at the service when the person signs out
     * @param logoutHint the ID token's hint, which allows a sign-out in the browser without a confirmation prompt
     */
    public record SignInResult(Person person, String idToken, Optional<String> logoutHint) {}

    /** The service's sign-out URL. With the ID token of a person in many groups, it may be too long to use. */
    public record SignOutUrl(URI withIdToken, URI withoutIdToken) {}

    /**
     * Whether to ask for the password even if the browser already has a session at the account service, which may be
     * another person's.
     */
    public enum Reauthentication {
        NO,
        /** Prompt for the password. If the service doesn't support that, let the user choose an account instead. */
        IF_POSSIBLE,
        /**
         * Prompt for the password. If the service doesn't support that, refuse the sign-in. Used for public computers.
         */
        ALWAYS
    }

    /**
     * Returns the authorization URL to which the browser is redirected.
     *
     * @param redirectUri the redirect URI to which the browser returns with a code
     */
    public CompletableFuture<URI> authorizationUrl(
            SignInAttempt attempt, URI redirectUri, Reauthentication reauthentication) {
        return callRunner.run(() -> {
            var request = new AuthenticationRequest.Builder(
                            ResponseType.CODE, Scope.parse(config.scopes()), providerClient.clientId(), redirectUri)
                    .endpointURI(providerClient.metadata().getAuthorizationEndpointURI())
                    .state(new State(attempt.state()))
                    .nonce(new Nonce(attempt.nonce()))
                    .codeChallenge(new CodeVerifier(attempt.codeVerifier()), CodeChallengeMethod.S256);
            return (reauthentication == Reauthentication.NO
                            ? request
                            : request.prompt(new Prompt(prompt(reauthentication))))
                    .build()
                    .toURI();
        });
    }

    private Prompt.Type prompt(Reauthentication reauthentication) throws Exception {
        if (providerClient.supportsReauthentication()) {
            return Prompt.Type.LOGIN;
        }
        if (reauthentication == Reauthentication.ALWAYS) {
            throw new Refused("the service can't ask for the password again, as a page in a public place needs it");
        }
        return Prompt.Type.SELECT_ACCOUNT;
    }

    /**
     * Returns the service's sign-out URL (OpenID Connect RP-Initiated Logout 1.0), or empty if the service has none.
     *
     * @param idToken the ID token of the user who signs out, if known
     * @param logoutHint the hint to use if the ID token is unknown
     * @param redirectUri the URI to which the browser returns with the state; it must be registered for this purpose
     */
    public CompletableFuture<Optional<SignOutUrl>> signOutUrl(
            Optional<String> idToken, Optional<String> logoutHint, URI redirectUri, String state) {
        return callRunner.run(() -> {
            URI endpoint = providerClient.metadata().getEndSessionEndpointURI();
            if (endpoint == null) {
                return Optional.empty();
            }
            JWT token = idToken.isPresent() ? JWTParser.parse(idToken.get()) : null;
            String hint = token == null
                    ? logoutHint.orElse(null)
                    : token.getJWTClaimsSet().getStringClaim(LOGOUT_HINT_CLAIM);
            Function<JWT, URI> url = included -> new LogoutRequest(
                            endpoint, included, hint, providerClient.clientId(), redirectUri, new State(state), null)
                    .toURI();
            return Optional.of(new SignOutUrl(url.apply(token), url.apply(null)));
        });
    }

    /**
     * Ends the token's session at the account service, if the service allows that without a browser. Callers needn't
     * wait for the result, because the next user must enter a password anyway.
     */
    public CompletableFuture<Void> signOut(String token) {
        return callRunner.run(() -> {
            URI endpoint = providerClient.metadata().getEndSessionEndpointURI();
            if (endpoint != null) {
                var request = new LogoutRequest(endpoint, JWTParser.parse(token)).toHTTPRequest();
                request.setFollowRedirects(false);
                providerClient.send(request);
            }
            return null;
        });
    }

    /**
     * Exchanges an authorization code for the person's identity. The code must belong to this sign-in attempt. The
     * future fails with {@link Refused}.
     */
    public CompletableFuture<SignInResult> exchangeCode(
            SignInAttempt attempt, URI redirectUri, String code, Reauthentication reauthentication) {
        return callRunner.run(() -> {
            var grant = new AuthorizationCodeGrant(
                    new AuthorizationCode(code), redirectUri, new CodeVerifier(attempt.codeVerifier()));
            OIDCTokens tokens = requestTokens(grant);
            JWTClaimsSet idClaims =
                    providerClient.validateIdToken(tokens.getIDToken(), Optional.of(new Nonce(attempt.nonce())));
            if (reauthentication != Reauthentication.NO) {
                requireRecentAuthentication(idClaims.getDateClaim("auth_time"));
            }
            Map<String, Object> claims = config.claimMapping().hasAllClaims(idClaims.getClaims())
                    ? idClaims.getClaims()
                    : withUserInfo(idClaims, tokens.getAccessToken());
            return new SignInResult(
                    config.claimMapping().toPerson(idClaims.getIssuer(), claims),
                    tokens.getIDToken().serialize(),
                    Optional.ofNullable(idClaims.getClaim(LOGOUT_HINT_CLAIM)).map(Object::toString));
        });
    }

    /** @param authTime when the user authenticated at the service, or null if the service doesn't report it */
    private static void requireRecentAuthentication(Date authTime) throws Refused {
        if (authTime != null && authTime.toInstant().isBefore(Instant.now().minus(REAUTHENTICATION_AGE_MAX))) {
            throw new Refused("the service was told to ask for the password again, and did not");
        }
    }

    private OIDCTokens requestTokens(AuthorizationCodeGrant grant) throws Exception {
        TokenResponse response = providerClient.requestTokens(grant);
        if (!response.indicatesSuccess()) {
            var error = response.toErrorResponse().getErrorObject();
            throw new Refused("the account service says: " + error.getCode()
                    + (error.getDescription() == null ? "" : ", " + error.getDescription()));
        }
        return ((OIDCTokenResponse) response.toSuccessResponse()).getOIDCTokens();
    }

    /**
     * Adds the claims from the UserInfo endpoint. Many services provide names and groups only there, because an ID
     * token may pass through browsers (OpenID Connect Core, section 5.4).
     */
    private Map<String, Object> withUserInfo(JWTClaimsSet idClaims, AccessToken accessToken) throws Exception {
        var claims = new HashMap<String, Object>();
        try {
            claims.putAll(providerClient.fetchUserInfo(accessToken, idClaims.getSubject()));
        } catch (Refused | GeneralException | BadJOSEException | JOSEException | IOException e) {
            if (!config.claimMapping().hasStudentId(idClaims.getClaims())) {
                throw e;
            }
            LOG.warn("event=user-info-missing why=\"{}\"", e.getMessage());
        }
        claims.putAll(idClaims.getClaims());
        return claims;
    }

    /** Verifies an ID token and returns its owner. The future fails with {@link Refused}. */
    public CompletableFuture<Person> verifyIdToken(String token) {
        return callRunner.run(() -> {
            JWTClaimsSet idClaims = providerClient.validateIdToken(JWTParser.parse(token), Optional.empty());
            return config.claimMapping().toPerson(idClaims.getIssuer(), idClaims.getClaims());
        });
    }
}
