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
 * Signs people in with the university's account service: OpenID Connect, with authorization code and PKCE. Waits for
 * the service on separate threads. Thread-safe.
 */
public final class UniversityAccounts {

    /** The page of this site that sends browsers to the service. */
    public static final String PAGE = "/sign-in";

    private static final Logger LOG = LoggerFactory.getLogger(UniversityAccounts.class);

    /** People may have to read something between their password and the way back, and clocks differ. */
    private static final Duration RECENT = Duration.ofMinutes(10);

    private final UniversityClient client;
    private final UniversityService service;
    private final ServiceCalls calls = new ServiceCalls();

    public UniversityAccounts(UniversityClient client) {
        this.client = client;
        this.service = new UniversityService(client);
    }

    /** Why a person is not signed in; for the log, not for people. */
    public static final class Refused extends Exception {

        private static final long serialVersionUID = 1;

        Refused(String why) {
            super(why);
        }
    }

    /** The data that a browser keeps while its user is at the account service. */
    public record Visit(String state, String nonce, String verifier) {

        public static Visit begin() {
            return new Visit(new State().getValue(), new Nonce().getValue(), new CodeVerifier().getValue());
        }
    }

    /** A person who came back from the service. @param idToken names the session there when the person signs out */
    public record Visitor(Person person, String idToken) {}

    /** Whether people must enter their password although somebody, perhaps another person, is signed in there. */
    public enum PasswordAgain {
        NO,
        /** Services that can't ask for it let people choose the account. */
        IF_POSSIBLE,
        /** For public places. With services that can't ask for it, nobody signs in. */
        ALWAYS
    }

    /**
     * Returns the address to which the browser is sent.
     *
     * @param back address to which it returns with a code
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
     * Returns the page at which a browser signs out of the service (OpenID Connect RP-Initiated Logout 1.0). Empty if
     * the service has none.
     *
     * @param idToken of the person who signs out, if it is known
     * @param back address to which the browser returns with the state; must be registered for that
     */
    public CompletableFuture<Optional<URI>> endOfSession(Optional<String> idToken, URI back, String state) {
        return calls.run(() -> {
            URI end = service.provider().getEndSessionEndpointURI();
            if (end == null) {
                return Optional.empty();
            }
            JWT token = idToken.isPresent() ? JWTParser.parse(idToken.get()) : null;
            return Optional.of(new LogoutRequest(end, token, null, service.id(), back, new State(state), null).toURI());
        });
    }

    /**
     * Ends the session at the account service to which the token belongs, if the service allows that without the
     * browser. Callers needn't wait: the next person must enter a password in any case.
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
     * Exchanges the code with which a browser returned for what the service says about the person. The code must belong
     * to this visit. Fails with {@link Refused}.
     */
    public CompletableFuture<Visitor> visitor(Visit visit, URI back, String code, PasswordAgain again) {
        return calls.run(() -> {
            var grant =
                    new AuthorizationCodeGrant(new AuthorizationCode(code), back, new CodeVerifier(visit.verifier()));
            OIDCTokens tokens = tokens(grant);
            JWTClaimsSet told = service.idToken(tokens.getIDToken(), Optional.of(new Nonce(visit.nonce())));
            if (again != PasswordAgain.NO) {
                requireRecent(told.getDateClaim("auth_time"));
            }
            Map<String, Object> claims = client.claims().areIn(told.getClaims())
                    ? told.getClaims()
                    : completed(told, tokens.getAccessToken());
            return new Visitor(
                    client.claims().person(told.getIssuer(), claims),
                    tokens.getIDToken().serialize());
        });
    }

    /** @param signedIn null if the service doesn't say when the person signed in there */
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
     * Adds what only the UserInfo endpoint says. Many services send names and groups only there, because an ID token
     * can travel through browsers (section 5.4 of OpenID Connect Core).
     */
    private Map<String, Object> completed(JWTClaimsSet told, AccessToken access) throws Exception {
        var claims = new HashMap<String, Object>();
        try {
            claims.putAll(service.userInfo(access, told.getSubject()));
        } catch (Refused | GeneralException | BadJOSEException | JOSEException | IOException e) {
            if (!client.claims().nameSomebody(told.getClaims())) {
                throw e;
            }
            LOG.warn("event=user-info-missing why=\"{}\"", e.getMessage());
        }
        claims.putAll(told.getClaims());
        return claims;
    }

    /** Returns the owner of an ID token. Fails with {@link Refused}. */
    public CompletableFuture<Person> person(String token) {
        return calls.run(() -> {
            JWTClaimsSet told = service.idToken(JWTParser.parse(token), Optional.empty());
            return client.claims().person(told.getIssuer(), told.getClaims());
        });
    }
}
