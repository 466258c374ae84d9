package dlsms.integration.auth;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.KeyType;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.UserInfoResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import dlsms.integration.auth.OidcAuthenticator.Refused;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the network calls to the university's account service for its metadata, keys and tokens. The methods block.
 * Thread-safe.
 */
final class OidcProviderClient {

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int CLOCK_SKEW_SECONDS_MAX = 30;
    private static final int KEY_SET_BYTES_MAX = 1 << 20;
    private static final String GOOGLE_ISSUER = "https://accounts.google.com";

    /** The service's discovery metadata and its current signing keys. */
    private record Discovery(OIDCProviderMetadata provider, JWKSource<SecurityContext> keys) {}

    private final OidcClientConfig config;
    private volatile Optional<Discovery> discovery = Optional.empty();

    OidcProviderClient(OidcClientConfig config) {
        this.config = config;
    }

    ClientID clientId() {
        return new ClientID(config.clientId());
    }

    OIDCProviderMetadata metadata() throws GeneralException, IOException {
        return discovery().provider();
    }

    /**
     * Returns whether the service supports {@code prompt=login}. Google is handled as a special case, because it
     * doesn't support this prompt and its metadata doesn't reveal that.
     */
    boolean supportsReauthentication() throws GeneralException, IOException {
        List<Prompt.Type> supportedPrompts = metadata().getPromptTypes();
        return supportedPrompts == null
                ? !GOOGLE_ISSUER.equals(metadata().getIssuer().getValue())
                : supportedPrompts.contains(Prompt.Type.LOGIN);
    }

    private Discovery discovery() throws GeneralException, IOException {
        if (discovery.isEmpty()) {
            OIDCProviderMetadata provider = OIDCProviderMetadata.resolve(new Issuer(config.issuer()), this::configure);
            var retriever = new DefaultResourceRetriever(
                    TIMEOUT_MILLIS,
                    TIMEOUT_MILLIS,
                    KEY_SET_BYTES_MAX,
                    false,
                    config.socketFactory().orElse(null));
            discovery = Optional.of(new Discovery(
                    provider,
                    JWKSourceBuilder.create(provider.getJWKSetURI().toURL(), retriever)
                            .refreshAheadCache(false) // would need a background thread
                            .build()));
        }
        return discovery.get();
    }

    private void configure(HTTPRequest request) {
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        config.socketFactory().ifPresent(request::setSSLSocketFactory);
    }

    HTTPResponse send(HTTPRequest request) throws IOException {
        configure(request);
        return request.send();
    }

    /** Exchanges an authorization code for tokens. */
    TokenResponse requestTokens(AuthorizationCodeGrant grant) throws GeneralException, IOException {
        URI endpoint = metadata().getTokenEndpointURI();
        var request = config.secret().isPresent()
                ? new TokenRequest.Builder(
                        endpoint, authentication(new Secret(config.secret().get())), grant)
                : new TokenRequest.Builder(endpoint, clientId(), grant);
        return OIDCTokenResponseParser.parse(send(request.build().toHTTPRequest()));
    }

    /**
     * Chooses the client authentication method: HTTP Basic by default, or the request body if the service supports only
     * that.
     */
    private ClientAuthentication authentication(Secret secret) throws GeneralException, IOException {
        List<ClientAuthenticationMethod> methods = metadata().getTokenEndpointAuthMethods();
        return methods == null
                        || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                        || !methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_POST)
                ? new ClientSecretBasic(clientId(), secret)
                : new ClientSecretPost(clientId(), secret);
    }

    /** Returns whether the service publishes an asymmetric signing key. */
    boolean hasKeys() throws GeneralException, IOException {
        try {
            var asymmetricKeyMatcher = new JWKMatcher.Builder()
                    .keyTypes(KeyType.RSA, KeyType.EC, KeyType.OKP)
                    .build();
            return !discovery()
                    .keys()
                    .get(new JWKSelector(asymmetricKeyMatcher), null)
                    .isEmpty();
        } catch (KeySourceException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Validates an ID token and returns its claims.
     *
     * @param nonce the nonce of the sign-in attempt, if known
     */
    JWTClaimsSet validateIdToken(JWT token, Optional<Nonce> nonce) throws Exception {
        var validator =
                new IDTokenValidator(metadata().getIssuer(), clientId(), keySelector(token, "the ID token"), null);
        validator.setMaxClockSkew(CLOCK_SKEW_SECONDS_MAX);
        return validator.validate(token, nonce.orElse(null)).toJWTClaimsSet();
    }

    /**
     * Returns a key selector that accepts only signatures made with the service's asymmetric keys. Unlike a shared
     * secret, such a key proves that the service itself signed the token.
     */
    private JWSVerificationKeySelector<SecurityContext> keySelector(JWT token, String description) throws Exception {
        if (token.getHeader().getAlgorithm() instanceof JWSAlgorithm algorithm
                && JWSAlgorithm.Family.SIGNATURE.contains(algorithm)) {
            return new JWSVerificationKeySelector<>(algorithm, discovery().keys());
        }
        throw new Refused(description + " is not signed with a key of the service, but protected by "
                + token.getHeader().getAlgorithm() + ": choose RS256 there");
    }

    /**
     * Returns the claims from the UserInfo endpoint (OpenID Connect Core, section 5.3), or an empty map if there is no
     * such endpoint.
     *
     * @param subject the subject of the ID token. A response about anybody else is refused, because the access token
     *     may have been substituted
     */
    Map<String, Object> fetchUserInfo(AccessToken accessToken, String subject) throws Exception {
        if (metadata().getUserInfoEndpointURI() == null) {
            return Map.of();
        }
        var request = new UserInfoRequest(metadata().getUserInfoEndpointURI(), accessToken);
        UserInfoResponse response = UserInfoResponse.parse(send(request.toHTTPRequest()));
        if (!response.indicatesSuccess()) {
            var error = response.toErrorResponse().getErrorObject();
            throw new Refused("the UserInfo endpoint says: " + error.getHTTPStatusCode() + " " + error.getCode());
        }
        JWT signedJwt = response.toSuccessResponse().getUserInfoJWT();
        JWTClaimsSet claims = signedJwt == null
                ? response.toSuccessResponse().getUserInfo().toJWTClaimsSet()
                : verifySignedUserInfo(signedJwt);
        if (!subject.equals(claims.getSubject())) {
            throw new Refused("the UserInfo endpoint describes another person than the ID token");
        }
        return claims.getClaims();
    }

    private JWTClaimsSet verifySignedUserInfo(JWT signedJwt) throws Exception {
        var processor = new DefaultJWTProcessor<>();
        processor.setJWSKeySelector(keySelector(signedJwt, "the answer of the UserInfo endpoint"));
        JWTClaimsSet claims = processor.process(signedJwt, null);
        boolean isIssuerValid = claims.getIssuer() == null
                || claims.getIssuer().equals(metadata().getIssuer().getValue());
        if (!isIssuerValid
                || !(claims.getAudience().isEmpty() || claims.getAudience().contains(config.clientId()))) {
            throw new Refused("the answer of the UserInfo endpoint was made by or for somebody else");
        }
        return claims;
    }
}
