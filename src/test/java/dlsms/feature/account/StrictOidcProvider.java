package dlsms.feature.account;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dlsms.net.tls.TlsFolder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * An OpenID Connect provider that is as strict as the standards allow: it requires the registered redirect URI, PKCE,
 * single-use codes and the client secret in the header. Its claims differ from Keycloak's. Every visitor counts as
 * already signed in.
 */
public final class StrictOidcProvider implements AutoCloseable {

    public static final String SECRET = "of+this/test";

    /** The signing key. All instances share it, because generating a key takes up to a second. */
    private static final RSAKey KEY = newKey();

    private static final String ACCESS_TOKEN = "opaque";
    private static final InetSocketAddress HERE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** The query parameters of each authorization request. {@link #requests} has the path of every request. */
    final List<Map<String, String>> visits = new CopyOnWriteArrayList<>();

    final List<String> requests = new CopyOnWriteArrayList<>();

    /** The query parameters of each sign-out request. */
    final List<Map<String, String>> ends = new CopyOnWriteArrayList<>();

    private final HttpServer server;
    private final String back;
    private final Map<String, Map<String, String>> codes = new ConcurrentHashMap<>();
    private volatile Map<String, Object> claims = Map.of();
    private volatile Map<String, Object> userInfo = Map.of();
    private volatile boolean signsUserInfo;

    /** @param back the registered redirect URI */
    StrictOidcProvider(String back) throws IOException {
        this(back, HttpServer.create(HERE, 0));
    }

    /**
     * Starts a provider that uses TLS.
     *
     * @param keys a folder created by {@code dlsms certs}
     */
    public static StrictOidcProvider secured(Path keys) throws GeneralSecurityException, IOException {
        var context = SSLContext.getInstance("TLS");
        context.init(
                new TlsFolder(keys)
                        .currentMaterial()
                        .node()
                        .createKeyManagerFactory()
                        .getKeyManagers(),
                null,
                null);
        var server = HttpsServer.create(HERE, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        return new StrictOidcProvider("https://localhost/sign-in/done", server);
    }

    private StrictOidcProvider(String back, HttpServer server) {
        this.back = back;
        this.server = server;
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI().getPath());
            try (exchange) {
                answer(exchange);
            } catch (JOSEException | NoSuchAlgorithmException e) {
                throw new IOException(e);
            }
        });
        server.start();
    }

    private static RSAKey newKey() {
        try {
            return new RSAKeyGenerator(2048).keyID("1").generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    public URI issuer() {
        String scheme = server instanceof HttpsServer ? "https" : "http";
        return URI.create(scheme + "://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Sets the claims of the user for all later sign-ins. */
    void knows(Map<String, Object> person) {
        claims = person;
    }

    /**
     * Sets the claims that only the UserInfo endpoint returns.
     *
     * @param signed whether to return them as a signed JWT
     */
    void tells(Map<String, Object> more, boolean signed) {
        userInfo = more;
        signsUserInfo = signed;
    }

    private void answer(HttpExchange exchange) throws IOException, JOSEException, NoSuchAlgorithmException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        switch (exchange.getRequestURI().getPath()) {
            case "/.well-known/openid-configuration" -> send(exchange, 200, metadata());
            case "/keys" -> send(exchange, 200, new JWKSet(KEY).toJSONObject());
            case "/authorize" -> visit(exchange, form(exchange.getRequestURI().getRawQuery()));
            case "/token" -> token(exchange, form(body));
            case "/end" ->
                end(exchange, form(String.valueOf(exchange.getRequestURI().getRawQuery())));
            case "/userinfo" -> userInfo(exchange);
            default -> send(exchange, 404, Map.of());
        }
    }

    private Map<String, Object> metadata() {
        return Map.of(
                "issuer",
                issuer().toString(),
                "authorization_endpoint",
                issuer() + "/authorize",
                "token_endpoint",
                issuer() + "/token",
                "jwks_uri",
                issuer() + "/keys",
                "userinfo_endpoint",
                issuer() + "/userinfo",
                "end_session_endpoint",
                issuer() + "/end",
                "response_types_supported",
                List.of("code"),
                "subject_types_supported",
                List.of("pairwise"),
                "id_token_signing_alg_values_supported",
                List.of("RS256"));
    }

    private void visit(HttpExchange exchange, Map<String, String> asked) throws IOException {
        visits.add(asked);
        if (!back.equals(asked.get("redirect_uri")) || !"S256".equals(asked.get("code_challenge_method"))) {
            send(exchange, 400, Map.of("error", "invalid_request"));
            return;
        }
        String code = UUID.randomUUID().toString();
        codes.put(code, asked);
        exchange.getResponseHeaders()
                .add(
                        "Location",
                        back + "?code=" + code + "&state=" + URLEncoder.encode(asked.get("state"), UTF_8) + "&iss="
                                + URLEncoder.encode(issuer().toString(), UTF_8));
        exchange.sendResponseHeaders(302, -1);
    }

    /** Handles a sign-out. Redirects only to the registered URI, and only if the request has an ID token hint. */
    private void end(HttpExchange exchange, Map<String, String> asked) throws IOException {
        ends.add(asked);
        String there = asked.get("post_logout_redirect_uri");
        if (there == null) {
            send(exchange, 200, Map.of());
        } else if (!there.equals(back) || !asked.containsKey("id_token_hint")) {
            send(exchange, 400, Map.of("error", "invalid_request"));
        } else {
            exchange.getResponseHeaders()
                    .add("Location", back + "?state=" + URLEncoder.encode(asked.get("state"), UTF_8));
            exchange.sendResponseHeaders(302, -1);
        }
    }

    private void token(HttpExchange exchange, Map<String, String> shown)
            throws IOException, JOSEException, NoSuchAlgorithmException {
        String secret = "Basic "
                + Base64.getEncoder().encodeToString(("dlsms:" + URLEncoder.encode(SECRET, UTF_8)).getBytes(UTF_8));
        Map<String, String> asked = codes.remove(shown.getOrDefault("code", ""));
        if (!secret.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            send(exchange, 401, Map.of("error", "invalid_client"));
        } else if (asked == null
                || !back.equals(shown.get("redirect_uri"))
                || !asked.get("code_challenge").equals(challenge(shown.get("code_verifier")))) {
            send(exchange, 400, Map.of("error", "invalid_grant"));
        } else {
            send(
                    exchange,
                    200,
                    Map.of(
                            "access_token",
                            ACCESS_TOKEN,
                            "token_type",
                            "bearer",
                            "id_token",
                            idToken(asked.get("nonce"))));
        }
    }

    private static String challenge(String verifier) throws NoSuchAlgorithmException {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(verifier.getBytes(UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    }

    private void userInfo(HttpExchange exchange) throws IOException, JOSEException {
        if (!("Bearer " + ACCESS_TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            send(exchange, 401, Map.of("error", "invalid_token"));
            return;
        }
        var told = new JWTClaimsSet.Builder().subject(subject());
        userInfo.forEach(told::claim);
        if (signsUserInfo) {
            String answer =
                    signed(told.issuer(issuer().toString()).audience("dlsms").build());
            send(exchange, 200, "application/jwt", answer);
        } else {
            send(exchange, 200, told.build().toJSONObject());
        }
    }

    /** Returns a stable subject identifier for the current user. */
    private String subject() {
        return UUID.nameUUIDFromBytes(claims.toString().getBytes(UTF_8)).toString();
    }

    private String idToken(String nonce) throws JOSEException {
        var told = new JWTClaimsSet.Builder()
                .issuer(issuer().toString())
                .subject(subject())
                .audience("dlsms")
                .issueTime(new Date())
                .expirationTime(Date.from(Instant.now().plusSeconds(60)))
                .claim("nonce", nonce);
        claims.forEach(told::claim);
        return signed(told.build());
    }

    private String signed(JWTClaimsSet told) throws JOSEException {
        var token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("1").build(), told);
        token.sign(new RSASSASigner(KEY));
        return token.serialize();
    }

    private static Map<String, String> form(String text) {
        return Arrays.stream(text.split("&"))
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(
                        each -> each[0], each -> URLDecoder.decode(each.length > 1 ? each[1] : "", UTF_8)));
    }

    private static void send(HttpExchange exchange, int status, Object json) throws IOException {
        send(exchange, status, "application/json", new Gson().toJson(json));
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        exchange.getResponseHeaders().add("Content-Type", type);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
