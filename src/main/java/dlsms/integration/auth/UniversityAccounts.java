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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs users in through the university's account service, using the OpenID Connect authorization code flow with PKCE.
 * Blocking calls run on separate threads. Thread-safe.
 */
public final class UniversityAccounts {

    /** The path on this site that redirects browsers to the account service. */
    public static final String PAGE = "/sign-in";

    private static final Logger LOG = LoggerFactory.getLogger(UniversityAccounts.class);

    /**
     * The maximum age of a forced re-authentication. Allows for clock skew and for pages that the user must read before
     * returning.
     */
    private static final Duration RECENT = Duration.ofMinutes(10);

    /** Entra ID's optional claim that identifies an account in a sign-out, so that the user needn't select it. */
    private static final String LOGOUT_HINT = "login_hint";

    private final UniversityClient client;
    private final UniversityService service;
    private final ServiceCalls calls = new ServiceCalls();

    public UniversityAccounts(UniversityClient client) {
        this.client = client;
        this.service = new UniversityService(client);
    }

    /** Thrown when a sign-in is refused. The message is for the log, not for the user. */
    public static final class Refused extends Exception {

        private static final long serialVersionUID = 1;

        Refused(String why) {
            super(why);
        }
    }

    /** The state of one sign-in attempt, which the browser keeps while the user is at the account service. */
    public record Visit(String state, String nonce, String verifier) {

        public static Visit begin() {
            return new Visit(new State().getValue(), new Nonce().getValue(), new CodeVerifier().getValue());
        }
    }

    /**
     * A person who has signed in at the account service.
     *
     * @param idToken the ID token, which identifies the session at the service when the person signs out
     * @param hasLogoutHint whether the ID token allows a sign-out in the browser without a question
     */
    public record Visitor(Person person, String idToken, boolean hasLogoutHint) {}

    /**
     * Whether to ask for the password even if the browser already has a session at the account service, which may be
     * another person's.
     */
    public enum PasswordAgain {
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
     * @param back the redirect URI to which the browser returns with a code
     */
    public CompletableFuture<URI> address(Visit visit, URI back, PasswordAgain again) {
        return calls.run(() -> {
            var request = new AuthenticationRequest.Builder(
                            ResponseType.CODE, Scope.parse(client.scopes()), service.id(), back)
                    .endpointURI(service.provider().getAuthorizationEndpointURI())
                    .state(new State(visit.state()))
                    .nonce(new Nonce(visit.nonce()))
                    .codeChallenge(new CodeVerifier(visit.verifier()), CodeChallengeMethod.S256);
            return (again == PasswordAgain.NO ? request : request.prompt(new Prompt(prompt(again))))
                    .build()
                    .toURI();
        });
    }

    private Prompt.Type prompt(PasswordAgain again) throws Exception {
        if (service.asksForPasswordsAgain()) {
            return Prompt.Type.LOGIN;
        }
        if (again == PasswordAgain.ALWAYS) {
            throw new Refused("the service can't ask for the password again, as a page in a public place needs it");
        }
        return Prompt.Type.SELECT_ACCOUNT;
    }

    /**
     * Returns the service's sign-out URL (OpenID Connect RP-Initiated Logout 1.0), or empty if the service has none.
     *
     * @param idToken the ID token of the user who signs out, if known
     * @param back the URI to which the browser returns with the state; it must be registered for this purpose
     */
    public CompletableFuture<Optional<URI>> endOfSession(Optional<String> idToken, URI back, String state) {
        return calls.run(() -> {
            URI end = service.provider().getEndSessionEndpointURI();
            if (end == null) {
                return Optional.empty();
            }
            JWT token = idToken.isPresent() ? JWTParser.parse(idToken.get()) : null;
            String hint = token == null ? null : token.getJWTClaimsSet().getStringClaim(LOGOUT_HINT);
            return Optional.of(new LogoutRequest(end, token, hint, service.id(), back, new State(state), null).toURI());
        });
    }

    /**
     * Ends the token's session at the account service, if the service allows that without a browser. Callers needn't
     * wait for the result, because the next user must enter a password anyway.
     */
    public CompletableFuture<Void> signOut(String token) {
        return calls.run(() -> {
            URI end = service.provider().getEndSessionEndpointURI();
            if (end != null) {
                var request = new LogoutRequest(end, JWTParser.parse(token)).toHTTPRequest();
                request.setFollowRedirects(false);
                service.send(request);
            }
            return null;
        });
    }

    /**
     * Exchanges an authorization code for the person's identity. The code must belong to this sign-in attempt. The
     * future fails with {@link Refused}.
     */
    public CompletableFuture<Visitor> visitor(Visit visit, URI back, String code, PasswordAgain again) {
        return calls.run(() -> {
            var grant =
                    new AuthorizationCodeGrant(new AuthorizationCode(code), back, new CodeVerifier(visit.verifier()));
            OIDCTokens tokens = tokens(grant);
            JWTClaimsSet idClaims = service.idToken(tokens.getIDToken(), Optional.of(new Nonce(visit.nonce())));
            if (again != PasswordAgain.NO) {
                requireRecent(idClaims.getDateClaim("auth_time"));
            }
            Map<String, Object> claims = client.claims().areIn(idClaims.getClaims())
                    ? idClaims.getClaims()
                    : withUserInfo(idClaims, tokens.getAccessToken());
            return new Visitor(
                    client.claims().person(idClaims.getIssuer(), claims),
                    tokens.getIDToken().serialize(),
                    idClaims.getClaim(LOGOUT_HINT) != null);
        });
    }

    /** @param signedIn when the user authenticated at the service, or null if the service doesn't report it */
    private static void requireRecent(Date signedIn) throws Refused {
        if (signedIn != null && signedIn.toInstant().isBefore(Instant.now().minus(RECENT))) {
            throw new Refused("the service was told to ask for the password again, and did not");
        }
    }

    private OIDCTokens tokens(AuthorizationCodeGrant grant) throws Exception {
        TokenResponse answer = service.tokens(grant);
        if (!answer.indicatesSuccess()) {
            var error = answer.toErrorResponse().getErrorObject();
            throw new Refused("the account service says: " + error.getCode()
                    + (error.getDescription() == null ? "" : ", " + error.getDescription()));
        }
        return ((OIDCTokenResponse) answer.toSuccessResponse()).getOIDCTokens();
    }

    /**
     * Adds the claims from the UserInfo endpoint. Many services provide names and groups only there, because an ID
     * token may pass through browsers (OpenID Connect Core, section 5.4).
     */
    private Map<String, Object> withUserInfo(JWTClaimsSet idClaims, AccessToken access) throws Exception {
        var claims = new HashMap<String, Object>();
        try {
            claims.putAll(service.userInfo(access, idClaims.getSubject()));
        } catch (Refused | GeneralException | BadJOSEException | JOSEException | IOException e) {
            if (!client.claims().nameSomebody(idClaims.getClaims())) {
                throw e;
            }
            LOG.warn("event=user-info-missing why=\"{}\"", e.getMessage());
        }
        claims.putAll(idClaims.getClaims());
        return claims;
    }

    /** Verifies an ID token and returns its owner. The future fails with {@link Refused}. */
    public CompletableFuture<Person> person(String token) {
        return calls.run(() -> {
            JWTClaimsSet idClaims = service.idToken(JWTParser.parse(token), Optional.empty());
            return client.claims().person(idClaims.getIssuer(), idClaims.getClaims());
        });
    }
}
