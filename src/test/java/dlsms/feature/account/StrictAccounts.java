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
 * An account service that is as strict as the standards allow: only the registered redirect URI, PKCE, a code once, the
 * secret in the header. It has other claims than Keycloak. Whoever comes is signed in there already.
 */
public final class StrictAccounts implements AutoCloseable {

    public static final String SECRET = "of+this/test";

    /** All services share it, because making one takes up to a second. */
    private static final RSAKey KEY = newKey();

    private static final String ACCESS_TOKEN = "opaque";
    private static final InetSocketAddress HERE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** The query of each visit. {@link #requests} has the paths of the library's own requests. */
    final List<Map<String, String>> visits = new CopyOnWriteArrayList<>();

    final List<String> requests = new CopyOnWriteArrayList<>();

    /** The query of each sign-out. */
    final List<Map<String, String>> ends = new CopyOnWriteArrayList<>();

    private final HttpServer server;
    private final String back;
    private final Map<String, Map<String, String>> codes = new ConcurrentHashMap<>();
    private volatile Map<String, Object> claims = Map.of();
    private volatile Map<String, Object> userInfo = Map.of();
    private volatile boolean signsUserInfo;

    /** @param back the registered redirect URI */
    StrictAccounts(String back) throws IOException {
        this(back, HttpServer.create(HERE, 0));
    }

    /** With TLS. @param keys a folder of {@code dlsms certs} */
    public static StrictAccounts secured(Path keys) throws GeneralSecurityException, IOException {
        var context = SSLContext.getInstance("TLS");
        context.init(new TlsFolder(keys).now().node().managers().getKeyManagers(), null, null);
        var server = HttpsServer.create(HERE, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        return new StrictAccounts("https://localhost/sign-in/done", server);
    }

    private StrictAccounts(String back, HttpServer server) {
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

    /** Sets the person who signs in from now on. */
    void knows(Map<String, Object> person) {
        claims = person;
    }

    /** Sets what only the UserInfo endpoint says of that person. @param signed whether as a signed JWT */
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

    /** Sends people back only to the registered address, and only if it knows who signs out. */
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

    /** Each person has a permanent one. */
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
