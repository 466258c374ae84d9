package dlsms.integration.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dlsms.core.model.Actor;
import dlsms.core.model.Cluster;
import dlsms.core.model.User;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Issues and checks bearer tokens: JWT with HS256, valid for a day by default. Thread-safe. */
public final class Tokens {

    /** How long a token is valid. */
    public static final Duration LIFETIME = Duration.ofHours(24);

    /** How long a persistent ("stay signed in") session lasts without a renewal. */
    public static final Duration PERSISTENT_IDLE_TIMEOUT = Duration.ofDays(30);

    /** The default maximum lifetime of a persistent ("stay signed in") session. */
    public static final int DEFAULT_PERSISTENT_SESSION_DAYS = 90;

    /** The minimum length of a secret. HS256 needs a secret at least as long as its hash. */
    public static final int SECRET_BYTES_MIN = 32;

    /** The maximum length of a token. Longer tokens are rejected without being parsed. */
    public static final int TOKEN_CHARS_MAX = 8_192;

    /** The capacity of the verified-token cache. The cache is cleared when it is full. */
    static final int CACHED_TOKENS_MAX = 10_000;

    /** The claim that marks a user who signed in through the university. */
    private static final String BY_UNIVERSITY_CLAIM = "by_university";

    /** The claim with the time of the last renewal. Only sessions that stay signed in have it. */
    private static final String RENEWED_CLAIM = "renewed_at";

    // The names of the claims that hold the fields of TokenStatus.Origin. Times are stored in microseconds.
    private static final String SIGN_IN_CLAIM = "sid";
    private static final String SIGNED_OUT_CLAIM = "signed_out";
    private static final String ISSUER_CLAIM = "issued_by";
    private static final String BY_ADMINISTRATOR_CLAIM = "by_administrator";
    private static final String ENDS_WHEN_IDLE_CLAIM = "idle";
    private static final String ASSURANCE_CLAIM = "assurance";

    private static final JWSHeader HEADER = new JWSHeader(JWSAlgorithm.HS256);

    private final Supplier<List<byte[]>> secrets;
    private final Supplier<Optional<Cluster>> cluster;
    private final InstantSource clock;
    private final Duration persistentSessionMax;
    private final AtomicReference<Optional<TokenKeys>> keys = new AtomicReference<>(Optional.empty());
    private final TokenKeyFingerprints fingerprints = new TokenKeyFingerprints(this::localFingerprints);
    private final ConfirmationTokens confirmations;

    public Tokens(Supplier<List<byte[]>> secrets, InstantSource clock) {
        this(secrets, clock, Duration.ofDays(DEFAULT_PERSISTENT_SESSION_DAYS));
    }

    /**
     * @param secrets supplies the current secrets, or an empty list if there is none yet. The first is used for
     *     signing, and all are used for verifying. Called on every use, so the secrets may change. Each has at least
     *     {@link #SECRET_BYTES_MIN} bytes
     * @param clock the wall clock
     * @param persistentSessionMax the maximum lifetime of a persistent session, or zero to disable persistent sessions
     */
    public Tokens(Supplier<List<byte[]>> secrets, InstantSource clock, Duration persistentSessionMax) {
        this(secrets, Optional::empty, clock, persistentSessionMax);
    }

    /**
     * @param cluster supplies the cluster's identity, which determines whether tokens from before a restore are
     *     accepted
     */
    public Tokens(
            Supplier<List<byte[]>> secrets,
            Supplier<Optional<Cluster>> cluster,
            InstantSource clock,
            Duration persistentSessionMax) {
        this.secrets = secrets;
        this.cluster = cluster;
        this.persistentSessionMax = persistentSessionMax;
        this.clock = clock;
        this.confirmations = new ConfirmationTokens(secrets, clock);
    }

    /** Issues a token for a user. Returns empty if there is no secret yet. */
    public Optional<String> issue(User user) {
        return issueSession(user, false, false, Assurance.SECOND_FACTOR);
    }

    /**
     * Issues the first token of a session. Returns empty if there is no secret yet.
     *
     * @param isUniversitySignIn whether the user signed in through the university
     */
    public Optional<String> issueSession(
            User user, boolean isUniversitySignIn, boolean endsWhenIdle, Assurance assurance) {
        var origin = new TokenStatus.Origin(
                clock.instant(), lastSignOut(user), new UserId(0), false, endsWhenIdle, assurance);
        return sign(tokenContent(
                user, expiryAfter(endsWhenIdle ? StrictMode.IDLE_TIMEOUT : LIFETIME), isUniversitySignIn, origin));
    }

    /** Issues a token for any actor, even one without an account. Returns empty if there is no secret yet. */
    public Optional<String> issue(Actor actor, String studentId) {
        return sign(new TokenStatus.Valid(actor, studentId, clock.instant(), expiryAfter(LIFETIME), false));
    }

    /** A token and its expiry time. */
    public record IssuedToken(String text, Instant expiresAt) {}

    /** Issues an API key. Returns empty if there is no secret yet. */
    public Optional<IssuedToken> issueApiKey(
            User program, Duration lifetime, UserId issuer, boolean isIssuedByAdministrator) {
        Instant end = expiryAfter(lifetime);
        var origin = new TokenStatus.Origin(
                clock.instant(), lastSignOut(program), issuer, isIssuedByAdministrator, false, Assurance.SECOND_FACTOR);
        return sign(tokenContent(program, end, false, origin)).map(text -> new IssuedToken(text, end));
    }

    private static Optional<Instant> lastSignOut(User user) {
        return Optional.of(user.details().signedOutTime().orElse(Instant.EPOCH));
    }

    private static TokenStatus.Valid tokenContent(
            User user, Instant end, boolean isUniversitySignIn, TokenStatus.Origin origin) {
        return new TokenStatus.Valid(
                Actor.of(user),
                user.studentId(),
                origin.signInTime(),
                end,
                isUniversitySignIn,
                Optional.empty(),
                origin);
    }

    /**
     * Renews the token of a persistent session or a session with an idle timeout. Returns empty if there is no secret
     * yet.
     *
     * <p>The new token has the same {@link TokenStatus.Origin} as the old token. Any sign-out that revokes the old
     * token therefore also revokes the new one, even a sign-out that this node has not applied yet.
     */
    public Optional<String> renew(TokenStatus.Valid session) {
        return sign(
                session.origin().endsWhenIdle()
                        ? session.withExpiry(
                                Collections.min(List.of(
                                        expiryAfter(StrictMode.IDLE_TIMEOUT),
                                        session.signedInAt().plus(LIFETIME))),
                                Optional.empty())
                        : session.withExpiry(
                                capExpiry(expiryAfter(PERSISTENT_IDLE_TIMEOUT), session.signedInAt()),
                                Optional.of(clock.instant())));
    }

    public Instant now() {
        return clock.instant();
    }

    public Duration persistentSessionMax() {
        return persistentSessionMax;
    }

    /** Returns whether the lifetime of an ordinary token has elapsed since the given time. */
    public boolean isLifetimeOver(Instant since) {
        return !clock.instant().isBefore(since.plus(LIFETIME));
    }

    private Instant capExpiry(Instant end, Instant signedIn) {
        Instant latest = signedIn.plus(persistentSessionMax.isZero() ? LIFETIME : persistentSessionMax);
        return end.isAfter(latest) ? latest : end;
    }

    private Instant expiryAfter(Duration lifetime) {
        return clock.instant().plus(lifetime).truncatedTo(ChronoUnit.SECONDS); // JWT times are whole seconds
    }

    /** Verifies a token. Never throws an exception, even for malformed input. */
    public TokenStatus verify(String token) {
        return keys().map(currentKeys -> verify(currentKeys, token)).orElseGet(TokenStatus.NoSecret::new);
    }

    /**
     * Returns the content of a token whose session may still be active. A renewable token qualifies even after it has
     * expired, because its session may have continued with a renewed token.
     */
    public Optional<TokenStatus.Valid> findLiveSession(String token) {
        return keys().map(currentKeys -> authenticate(currentKeys, token)).orElse(null)
                                instanceof TokenStatus.Valid valid
                        && (valid.isRenewable() || checkExpiry(valid) == valid)
                ? Optional.of(valid)
                : Optional.empty();
    }

    /** Returns the issuer of confirmation tokens for university sign-ins, which uses the same secrets. */
    public ConfirmationTokens confirmations() {
        return confirmations;
    }

    /** Returns the issuer of CAS session names, which uses the same secrets. */
    public CasSessions casSessions() {
        return new CasSessions(secrets, clock);
    }

    /** Returns the object that compares this node's secrets with those of other nodes. */
    public TokenKeyFingerprints fingerprints() {
        return fingerprints;
    }

    private List<String> localFingerprints() {
        return keys().map(currentKeys -> currentKeys.keys().stream()
                        .map(TokenKeys.Key::fingerprint)
                        .toList())
                .orElse(List.of());
    }

    /** Returns the number of verified tokens in the cache. */
    int cachedTokenCount() {
        return keys.get()
                .map(currentKeys -> currentKeys.verifiedTokens().size())
                .orElse(0);
    }

    private Optional<TokenKeys> keys() {
        List<byte[]> currentSecrets = secrets.get();
        Optional<TokenKeys> cachedKeys = keys.get();
        if (cachedKeys.isPresent()
                && cachedKeys.get().hasSecrets(currentSecrets)
                && cachedKeys.get().cluster().equals(cluster.get())) {
            return cachedKeys;
        }
        Optional<TokenKeys> newKeys =
                currentSecrets.isEmpty() ? Optional.empty() : Optional.of(TokenKeys.of(currentSecrets, cluster.get()));
        keys.set(newKeys);
        return newKeys;
    }

    private Optional<String> sign(TokenStatus.Valid content) {
        return keys().map(currentKeys -> sign(currentKeys, content));
    }

    private static String sign(TokenKeys currentKeys, TokenStatus.Valid content) {
        Actor actor = content.actor();
        var claims = new JWTClaimsSet.Builder()
                .claim("user_id", actor.user().value())
                .claim("student_id", content.studentId())
                .claim("name", actor.name())
                .claim("staff", actor.isStaff())
                .issueTime(Date.from(content.signedInAt()))
                .expirationTime(Date.from(content.expiresAt()));
        content.renewedAt().ifPresent(moment -> claims.claim(RENEWED_CLAIM, moment.getEpochSecond()));
        if (content.byUniversity()) {
            claims.claim(BY_UNIVERSITY_CLAIM, true);
        }
        TokenStatus.Origin origin = content.origin();
        claims.claim(SIGN_IN_CLAIM, Long.toString(Micros.of(origin.signInTime())));
        origin.lastSignOut().ifPresent(moment -> claims.claim(SIGNED_OUT_CLAIM, Micros.of(moment)));
        if (origin.issuer().value() != 0) {
            claims.claim(ISSUER_CLAIM, origin.issuer().value());
        }
        if (origin.isIssuedByAdministrator()) {
            claims.claim(BY_ADMINISTRATOR_CLAIM, true);
        }
        if (origin.endsWhenIdle()) {
            claims.claim(ENDS_WHEN_IDLE_CLAIM, true);
        }
        if (origin.assurance() != Assurance.SECOND_FACTOR) {
            claims.claim(ASSURANCE_CLAIM, origin.assurance().name());
        }
        currentKeys
                .cluster()
                .flatMap(TokenOrigins::claimValue)
                .ifPresent(clusterClaim -> claims.claim(TokenOrigins.CLUSTER_CLAIM, clusterClaim));
        var token = new SignedJWT(HEADER, claims.build());
        try {
            token.sign(currentKeys.signer());
        } catch (JOSEException e) {
            throw new IllegalStateException("HS256 is in every JDK", e);
        }
        return token.serialize();
    }

    private TokenStatus verify(TokenKeys currentKeys, String token) {
        TokenStatus.Valid cached = currentKeys.verifiedTokens().get(token);
        if (cached != null) {
            return checkExpiry(cached);
        }
        TokenStatus signatureStatus = authenticate(currentKeys, token);
        TokenStatus status = signatureStatus instanceof TokenStatus.Valid valid ? checkExpiry(valid) : signatureStatus;
        if (status instanceof TokenStatus.Valid valid) {
            if (currentKeys.verifiedTokens().size() >= CACHED_TOKENS_MAX) {
                currentKeys.verifiedTokens().clear();
            }
            currentKeys.verifiedTokens().put(token, valid);
        }
        return status;
    }

    private TokenStatus authenticate(TokenKeys currentKeys, String token) {
        if (token.length() > TOKEN_CHARS_MAX) {
            return new TokenStatus.Invalid();
        }
        try {
            var jwt = SignedJWT.parse(token);
            // The algorithm is fixed and not taken from the token. Otherwise anybody could forge a token with "none".
            if (!JWSAlgorithm.HS256.equals(jwt.getHeader().getAlgorithm())) {
                return new TokenStatus.Invalid();
            }
            return parseClaims(jwt.getJWTClaimsSet()) instanceof TokenStatus.Valid content
                            && TokenOrigins.accepts(currentKeys, jwt, content)
                    ? content
                    : new TokenStatus.Invalid();
        } catch (ParseException | JOSEException | RuntimeException e) {
            return new TokenStatus.Invalid();
        }
    }

    private TokenStatus parseClaims(JWTClaimsSet claims) throws ParseException {
        Long user = claims.getLongClaim("user_id");
        String studentId = claims.getStringClaim("student_id");
        Date expires = claims.getExpirationTime();
        if (user == null || user < 0 || user > Integer.MAX_VALUE || expires == null) {
            return new TokenStatus.Invalid();
        }
        var role = Role.of(Boolean.TRUE.equals(claims.getBooleanClaim("staff")));
        String name = Optional.ofNullable(claims.getStringClaim("name")).orElse("");
        var actor = new Actor(new UserId(user.intValue()), role, name);
        String student = Optional.ofNullable(studentId).orElse("");
        Instant signedInAt = Optional.ofNullable(claims.getIssueTime())
                .map(Date::toInstant)
                .orElse(expires.toInstant().minus(LIFETIME));
        Optional<Instant> renewedAt =
                Optional.ofNullable(claims.getDateClaim(RENEWED_CLAIM)).map(Date::toInstant);
        // The maximum lifetime of persistent sessions may have been lowered since the token was issued.
        Instant end = renewedAt.isPresent() ? capExpiry(expires.toInstant(), signedInAt) : expires.toInstant();
        return new TokenStatus.Valid(
                actor,
                student,
                signedInAt,
                end,
                Boolean.TRUE.equals(claims.getBooleanClaim(BY_UNIVERSITY_CLAIM)),
                renewedAt,
                parseOrigin(claims, signedInAt));
    }

    private static TokenStatus.Origin parseOrigin(JWTClaimsSet claims, Instant signedInAt) throws ParseException {
        return new TokenStatus.Origin(
                Optional.ofNullable(claims.getStringClaim(SIGN_IN_CLAIM))
                        .map(Long::parseLong)
                        .map(Micros::toInstant)
                        .orElse(signedInAt),
                Optional.ofNullable(claims.getLongClaim(SIGNED_OUT_CLAIM)).map(Micros::toInstant),
                new UserId(Optional.ofNullable(claims.getIntegerClaim(ISSUER_CLAIM))
                        .orElse(0)),
                Boolean.TRUE.equals(claims.getBooleanClaim(BY_ADMINISTRATOR_CLAIM)),
                Boolean.TRUE.equals(claims.getBooleanClaim(ENDS_WHEN_IDLE_CLAIM)),
                Optional.ofNullable(claims.getStringClaim(ASSURANCE_CLAIM))
                        .map(Assurance::valueOf)
                        .orElse(Assurance.SECOND_FACTOR));
    }

    private TokenStatus checkExpiry(TokenStatus.Valid valid) {
        return clock.instant().isBefore(valid.expiresAt()) ? valid : new TokenStatus.Expired();
    }
}
